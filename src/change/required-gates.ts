import { isDeepStrictEqual } from "node:util";
import type { Check, Gate } from "../plan/gate.ts";
import type { Health } from "../plan/health.ts";
import { traits } from "../plan/step.ts";
import { enrolled, type Fleet, fleetsOf, fleetWith } from "../topology/fleet.ts";
import { hasInternalAddress } from "../topology/settings.ts";
import type { Topology } from "../topology/topology.ts";
import { restartsStaticPods } from "../topology/upgrade/versions.ts";
import { addOnNames, noBalancers } from "../topology/workloads/add-ons.ts";
import { endpointSteps } from "./endpoint/endpoint-steps.ts";
import {
  find,
  has,
  healthyMembers,
  healthyServers,
  isSpareable,
  named,
  type Proposal,
  readyChecks,
  restarts,
  restartsEtcd,
} from "./situation.ts";
import { versionGates } from "./upgrade/gates.ts";

/** What a step does to a cluster that is there before and after it, seen from one of its fleets. */
interface Change {
  readonly subject: string;
  readonly before: Topology;
  readonly after: Topology;
  /** What is known when the step begins. */
  readonly health: Health;
  readonly fleet: Fleet;
}

interface Rule {
  /** Those to whom a step does what the rule is about. */
  readonly who: (change: Change) => readonly string[];
  /** What is asked of each of them, before the step and after it. */
  readonly before?: (change: Change, name: string) => readonly Check[];
  readonly after?: (change: Change, name: string) => readonly Check[];
}

const rules: readonly Rule[] = [
  { who: joining, after: ({ fleet }) => readyChecks(fleet) },
  {
    who: stopping,
    before: ({ before, fleet }, name) => [
      ...(fleet.serves ? endpointSteps(before).released(before, name) : []),
      ...(fleet.votes ? whileDown : []),
    ],
  },
  { who: stoppingEtcd, before: ({ fleet }) => (fleet.votes && fleet.serves ? ledElsewhere : []) },
  {
    who: leaving,
    before: ({ before, fleet }, name) => [
      ...(fleet.serves ? endpointSteps(before).released(before, name) : []),
      ...(fleet.votes ? (["quorum-without"] as const) : []),
    ],
    after: (change, name) => (change.fleet.votes ? ["member-absent", healthyWithout(change, name)] : []),
  },
  { who: bootingNewAgent, after: () => ["agent-current"] },
  { who: renamed, after: () => ["certificate-names"] },
  { who: givenEtcdNodes, after: () => ["etcd-servers"] },
  { who: equipped, after: () => ["add-ons-ready"] },
  // Of the nodes that an API server knows, this one may be the last.
  { who: losingNode, before: () => ["etcd-servers"] },
  // Who has joined has read the secrets.
  { who: losingAccess, before: ({ fleet }) => (fleet.votes ? votes : serves) },
  { who: going, before: () => ["member-absent"], after: (change, name) => [healthyWithout(change, name)] },
];

const votes = ["member-votes"] as const;
const serves = ["api-ready"] as const;
const whileDown = ["quorum-while-down"] as const;
/** Clients would wait for an election. etcd on a node of its own hands over by itself when it stops. */
const ledElsewhere = ["not-leader"] as const;

/**
 * The gates of a step: those that follow from what it does, whoever proposed it, around those of the proposal's own. What
 * creates or deletes a whole cluster asks only for its own. What is asked for twice is asked once.
 */
export function gatesOf(
  { kind, subject, before, after, gates = [] }: Proposal,
  health: Health,
  fleets?: readonly Fleet[],
): readonly Gate[] {
  if (before === null || after === null || traits({ kind }).wholeCluster || traits({ kind }).ownGates) return gates;
  const changes = (fleets ?? fleetsOf(before)).map((fleet): Change => ({ subject, before, after, health, fleet }));
  const asked = (when: Gate["when"]) =>
    changes.flatMap((change) =>
      rules.flatMap((rule) =>
        rule
          .who(change)
          .flatMap((name) => (rule[when]?.(change, name) ?? []).map((check) => ({ when, check, subject: name }))),
      ),
    );
  const versions = versionGates(subject, before, after, health);
  const ofVersions = (when: Gate["when"]) => versions.filter((gate) => gate.when === when);
  // Until the subject has begun to change, its old processes would pass the other gates.
  const all = [...ofVersions("before"), ...asked("before"), ...ofVersions("after"), ...gates, ...asked("after")];
  return all.filter((gate, index) => all.findIndex((other) => isDeepStrictEqual(other, gate)) === index);
}

/** Who is created, or made a member. */
function joining({ before, after, fleet }: Change): string[] {
  const isNew = (name: string) =>
    !has(before, fleet, name) || (fleet.votes && !before.members.includes(name) && after.members.includes(name));
  return fleet
    .of(after)
    .map(({ name }) => name)
    .filter(isNew);
}

/** Who is stopped, while the others go on deciding. An outage that is accepted has nothing to wait for. */
function stopping({ subject, before, after, health, fleet }: Change): string[] {
  const [was, becomes] = [find(before, fleet, subject), find(after, fleet, subject)];
  const stops =
    was?.running === true &&
    becomes !== undefined &&
    (!becomes.running || restarts(was, becomes, fleet) || restartsStaticPods(was, becomes));
  return stops && isSpareable({ current: before, health }, fleet, subject) ? [subject] : [];
}

/** Who is stopped together with its member of etcd. */
function stoppingEtcd(change: Change): string[] {
  const { before, after, fleet } = change;
  return stopping(change).filter((name) => {
    const [was, becomes] = [named(before, fleet, name), named(after, fleet, name)];
    return !becomes.running || restartsEtcd(was, becomes) || restartsStaticPods(was, becomes);
  });
}

/** Who loses its membership; or, after its removal was announced to all, its protection or what is left of its way to clients. */
function leaving({ subject, before, after, fleet }: Change): string[] {
  const isLeaving = (topology: Topology) => topology.remove.includes(subject) && !topology.members.includes(subject);
  const isProtected = (topology: Topology) => find(topology, fleet, subject)?.deletionProtection === true;
  const isForgotten =
    endpointSteps(before).released(before, subject).length > 0 && !isDeepStrictEqual(before.endpoint, after.endpoint);
  const isRepeated = (isProtected(before) && !isProtected(after)) || isForgotten;
  return isOf(before, fleet, subject) && isLeaving(after) && (!isLeaving(before) || isRepeated) ? [subject] : [];
}

/** Who is started with another startup script. */
function bootingNewAgent({ subject, before, after, fleet }: Change): string[] {
  const [was, is] = [find(before, fleet, subject), find(after, fleet, subject)];
  return was?.running === false && is?.running && was.startupScript !== is.startupScript ? [subject] : [];
}

/** Whose API server gets to know other etcd nodes. */
function givenEtcdNodes({ subject, before, after, fleet }: Change): string[] {
  const [was, is] = [find(before, fleet, subject), find(after, fleet, subject)];
  return was && is && !isDeepStrictEqual(was.etcdServers, is.etcdServers) ? [subject] : [];
}

/** Who loses one of the etcd nodes: the healthy replicas beside them. */
function losingNode({ before, after, health, fleet }: Change): readonly string[] {
  const isLost = before.members.some((name) => !after.members.includes(name));
  return isLost && fleet.serves && !fleet.votes
    ? healthyServers({ current: before, health }, enrolled(before, fleet))
    : [];
}

/** Who can no longer read the secrets. */
function losingAccess({ before, after, fleet }: Change): readonly string[] {
  const withdrawn = before.secretAccess === "read" && after.secretAccess === "none";
  return withdrawn ? enrolled(before, fleet) : [];
}

/** Whose certificate gets other names. A replica that is down gets it when it starts. */
function renamed({ before, after, health, fleet }: Change): readonly string[] {
  const [was, is] = [before.settings, after.settings];
  const named = is.endpoint.extraSans.some((name) => !was.endpoint.extraSans.includes(name));
  const added = named || (hasInternalAddress(is) && !hasInternalAddress(was));
  return added && fleet.serves ? healthyServers({ current: before, health }, enrolled(before, fleet)) : [];
}

/** Who keeps other add-ons in the cluster from now on. A deletion does not wait for add-ons: some may be broken. */
function equipped({ before, after, health, fleet }: Change): readonly string[] {
  const getsOthers = (name: string) => {
    const [was, is] = [find(before, fleet, name), find(after, fleet, name)];
    return (
      is?.addOns !== undefined && was !== undefined && was.addOns !== is.addOns && !addOnNames(is).includes(noBalancers)
    );
  };
  return fleet.serves ? healthyServers({ current: before, health }, enrolled(before, fleet)).filter(getsOthers) : [];
}

/** Of whom nothing is left, not even its name among those to remove. */
function going({ subject, before, after, fleet }: Change): string[] {
  const isKnown = (topology: Topology) =>
    has(topology, fleet, subject) ||
    topology.orphans.some(({ name }) => name === subject) ||
    topology.remove.includes(subject);
  return fleet.votes && isOf(before, fleet, subject) && isKnown(before) && !isKnown(after) ? [subject] : [];
}

/** Whether an instance is of this fleet, or was. */
function isOf(topology: Topology, fleet: Fleet, name: string): boolean {
  const left = topology.orphans.find((orphan) => orphan.name === name);
  if (left !== undefined && !has(topology, fleet, name)) return fleet.hasLeft(left);
  return fleetWith(topology, name).instance === fleet.instance;
}

/**
 * All others are healthy. Where one of them is known to be down, and so the next to be removed, it is enough that the
 * healthy ones are a quorum; a member is added only when all are healthy.
 */
function healthyWithout({ before, health }: Change, name: string): Check {
  const healthy = healthyMembers({ current: before, health });
  const all = before.members.every((member) => member === name || healthy.includes(member));
  return all ? "etcd-healthy" : "quorum-while-down";
}
