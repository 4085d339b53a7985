import {
  byName,
  changedAll,
  enrol,
  enrolled,
  type Fleet,
  fleetsOf,
  serving,
  withoutInstances,
} from "../topology/fleet.ts";
import type { Instance, Topology } from "../topology/topology.ts";
import { endpointSteps } from "./endpoint/endpoint-steps.ts";
import { isHealthy } from "./health.ts";
import { arriving, find, has, type Proposal, readyChecks, type Situation, unannounced } from "./situation.ts";
import { joined } from "./voters/add-replica.ts";

/** Creates everything with the first of each fleet. A creation that stopped halfway is finished by the same step. */
export function create(current: Topology | null, target: Topology): Proposal | undefined {
  if (current !== null && current.secretAccess !== "write") return undefined;
  const missing = fleetsOf(target).filter((fleet) => current === null || fleet.of(current).length === 0);
  const begun = missing.reduce(withoutTraces, current ?? withoutInstances(target));
  const first = firstOf(serving(target), begun, target);
  const endpoint = endpointSteps(target).begin(current?.endpoint ?? null, first, target.endpoint);
  if (endpoint === undefined && missing.length === 0) return undefined;
  const firsts = fleetsOf(target).map((fleet) => [fleet, firstOf(fleet, begun, target)] as const);
  const grown = missing.reduce((all, fleet) => enrol(all, fleet, [firstOf(fleet, begun, target)]), begun);
  return {
    kind: "create",
    subject: first.name,
    title: `Create the cluster with its first ${firsts.map(([{ noun }, { name, zone }]) => `${noun} ${name} in ${zone}`).join(" and ")}`,
    before: current,
    after: { ...withEtcdAnnounced(grown, target), endpoint: endpoint ?? grown.endpoint, secretAccess: "write" },
    endpoint: { interruption: "none", reason: "the endpoint is created" },
    // Also of instances that a torn step has made already.
    gates: firsts.flatMap(([fleet, { name, addOns }]) =>
      [...readyChecks(fleet), ...(addOns === undefined ? [] : (["add-ons-ready"] as const))].map((check) => ({
        when: "after",
        check,
        subject: name,
      })),
    ),
  };
}

/** The topology without what a creation that stopped has left of a fleet's first instance, which uses it again. */
function withoutTraces(topology: Topology, fleet: Fleet): Topology {
  return {
    ...topology,
    orphans: topology.orphans.filter((orphan) => !fleet.hasLeft(orphan)),
    members: fleet.votes ? [] : topology.members,
  };
}

/** The topology whose replicas know the etcd nodes that there are to be: a creation that stopped may have announced other nodes. */
function withEtcdAnnounced(topology: Topology, target: Topology): Topology {
  return changedAll(topology, (instance, fleet) => {
    const etcdServers = find(target, fleet, instance.name)?.etcdServers;
    return etcdServers === undefined ? instance : { ...instance, etcdServers };
  });
}

/** The first of a fleet: of those that are there, else of those that are wanted. */
function firstOf(fleet: Fleet, begun: Topology, target: Topology): Instance {
  const existing = fleet.of(begun);
  const instances = existing.length > 0 ? existing : fleet.of(target);
  const first = instances.find(({ role }) => role === "init") ?? instances[0];
  if (first === undefined) throw new Error(`a topology to create has a ${fleet.noun}`);
  return first;
}

/**
 * Creates all other instances of a cluster that nobody uses yet; they join one after another by themselves (R1 speaks of
 * clusters that exist). The right to write the secrets stays until the next step: it shows that the cluster is still being
 * created. If this step is interrupted, replicas join that Terraform's state does not know, and the next run repeats it.
 */
export function createReplicas(situation: Situation, fleet: Fleet): Proposal | undefined {
  const { current, target } = situation;
  const torn = unannounced(situation, fleet);
  const arrivals = byName([...arriving(situation, fleet), ...torn]);
  const useful = !fleet.serves || endpointSteps(target).spreads(target.endpoint);
  const creating = current.secretAccess === "write" && arrivals.length > 0 && useful;
  if (!creating && torn.length < 2) return undefined;
  const joining = creating ? arrivals : torn;
  const names = joining.map(({ name }) => name);
  return {
    kind: `create-${fleet.instance}s`,
    subject: target.settings.name,
    title: `Create the other ${fleet.noun}s: ${joining.map(({ name, zone }) => `${name} in ${zone}`).join(", ")}`,
    before: current,
    after: {
      ...joined(current, fleet, joining),
      // A name that only other new replicas list, and that has no instance yet, was taken for one to remove.
      remove: current.remove.filter((name) => !names.includes(name)),
    },
    endpoint: {
      interruption: "none",
      reason: fleet.serves ? "the new replicas get no traffic yet" : "the cluster has no clients yet",
    },
    gates: enrolled(current, fleet)
      .filter((name) => has(current, fleet, name) && !names.includes(name))
      .map((name) => ({ when: "before", check: fleet.votes ? "member-votes" : "api-ready", subject: name }) as const),
  };
}

/** Withdraws the replicas' right to write the cluster's secrets, once the first replica has initialised it. */
export function revokeSecretWriter({ current, health }: Situation): Proposal | undefined {
  const isHandover = current.secretAccess === "handover";
  if ((current.secretAccess !== "write" && !isHandover) || current.members.length === 0) return undefined;
  const fleets = fleetsOf(current);
  const firsts = fleets.flatMap((fleet) => {
    const names = enrolled(current, fleet);
    // Any working instance proves that the keys are stored. By the time of a handover, the first one may be dead.
    const healthy = isHandover ? names.find((name) => isHealthy(health, name, fleet.of(current))) : undefined;
    const witness = healthy ?? names[0];
    return witness === undefined ? [] : [[fleet, witness] as const];
  });
  return {
    kind: "revoke-secret-writer",
    subject: current.settings.name,
    title: "Remove the first replica's permission to write the cluster's secrets",
    before: current,
    // Others may still be joining, and read them.
    after: { ...current, secretAccess: fleets.some((fleet) => enrolled(current, fleet).length > 1) ? "read" : "none" },
    endpoint: { interruption: "none", reason: "no replica or route changes" },
    gates: firsts.map(([{ votes }, subject]) => ({
      when: "before",
      check: votes ? "member-votes" : "api-ready",
      subject,
    })),
  };
}
