import { quorum } from "../../../src/cluster/quorum.ts";
import type { Step } from "../../../src/plan/step.ts";
import type { Instance, Topology } from "../../../src/topology/topology.ts";
import { endpointOf } from "./cluster-fixture.ts";

/** Which safety rules a plan breaks. Who is `sick` at its start is so until a step has restarted it, or made it anew. */
export function brokenOnTheWay(steps: readonly Step[], sick: readonly string[] = []): string[] {
  let still = sick;
  return steps.flatMap((step) => {
    const broken = brokenApart(step, still);
    if (/^(delete|update|add)-/.test(step.kind)) still = without(still, [step.subject]);
    return broken;
  });
}

/**
 * Which safety rules a step of a cluster breaks whose etcd runs on nodes, judged from its two topologies and its gates alone.
 * `sick` are the names of those that are not healthy.
 */
function brokenApart(step: Step, sick: readonly string[]): string[] {
  const { id, kind, subject, before, after, gates, endpoint } = step;
  if (before === null || after === null) return [];
  const broken: string[] = [];
  const demand = (rule: string, holds: boolean) => {
    if (!holds) broken.push(`${rule} in step ${id} ${kind} ${subject}`);
  };
  const asked = (when: string, check: string, name = subject) =>
    gates.some((gate) => gate.when === when && gate.check === check && gate.subject === name);
  const creating = kind.startsWith("create");
  const [nodes, left] = [nodesOf(before), nodesOf(after)];
  const joined = without(after.members, before.members);
  const removed = without(before.members, after.members);
  demand("R1: one membership change at most", creating || joined.length + removed.length <= 1);
  demand(
    "R1: who votes is a node",
    after.members.every((name) => !names(after.replicas).includes(name)),
  );
  const deciding = without(before.members, sick).length >= quorum(before.members.length);
  demand("R2: a quorum decides on a removal", removed.length === 0 || deciding);
  const stay = after.members.filter((name) => !sick.includes(name));
  demand("R2: a healthy quorum stays", removed.length === 0 || stay.length >= quorum(after.members.length));
  demand("R2: nobody joins beside a sick voter", creating || joined.length === 0 || !before.members.some(isIn(sick)));
  const deletedNodes = without(names(nodes), names(left));
  demand(
    "R3: no member before a node is deleted",
    deletedNodes.every((name) => !before.members.includes(name)),
  );
  demand(
    "R3: nobody is deleted who is protected",
    without(allNames(before), allNames(after)).every((name) => !isProtected(before, name)),
  );
  const deleted = without(names(before.replicas), names(after.replicas));
  demand(
    "R3: drained before a replica is deleted",
    deleted.every((name) => !endpointOf(before).backends.includes(name)),
  );
  demand(
    "R3: it was told to go before",
    deleted.every((name) => before.remove.includes(name)),
  );
  demand(
    "one fleet at a time",
    creating ||
      Number(differ(nodes, left)) + Number(differ(before.replicas, after.replicas)) <= 1 ||
      kind === "update-settings",
  );
  for (const topology of [before, after]) {
    const members = topology.etcdNodes?.filter(({ name }) => topology.members.includes(name) && !sick.includes(name));
    const hosts = members?.map(({ name, zone }) => `${name}.${zone}`) ?? [];
    demand(
      "no API server knows only etcd nodes that are gone",
      hosts.length === 0 ||
        topology.replicas.every(
          ({ etcdServers }) => (etcdServers ?? []).filter(isIn(hosts)).length > 0 || topology.secretAccess === "write",
        ),
    );
  }
  const restarted = after.replicas.filter((each) => {
    const was = before.replicas.find(({ name }) => name === each.name);
    return (
      was !== undefined &&
      (was.machineType !== each.machineType || was.etcdServers?.join() !== each.etcdServers?.join())
    );
  });
  demand("R12: one API server restarts at a time", restarted.length <= 1);
  const served = before.replicas.some(({ name }) => !sick.includes(name));
  demand(
    "R12: drained before it restarts, and known to be",
    endpoint.interruption === "outage" ||
      !served ||
      restarted.every(
        ({ name }) =>
          !endpointOf(before).backends.includes(name) && (sick.includes(name) || asked("before", "drained", name)),
      ),
  );
  const stopped = left.filter(({ name, machineType }) =>
    nodes.some((was) => was.name === name && was.machineType !== machineType),
  );
  demand("R12: one node stops at a time", stopped.length <= 1);
  demand(
    "R12: the others are a quorum while a node is down",
    endpoint.interruption === "outage" || stopped.every(({ name }) => asked("before", "quorum-while-down", name)),
  );
  demand("R5: the IP is held", creating || isHeld(after) || !isHeld(before));
  const serving = ({ replicas, remove }: Topology) => without(names(replicas), [...sick, ...remove]);
  const stillServing = without(serving(after), endpoint.interruption === "outage" ? [] : names(restarted));
  demand("somebody serves the API", serving(before).length === 0 || stillServing.length > 0);
  return broken;
}

function isHeld(topology: Topology): boolean {
  return endpointOf(topology).address.on !== "none";
}

function nodesOf({ etcdNodes = [] }: Topology): readonly Instance[] {
  return etcdNodes;
}

function names(instances: readonly Instance[]): string[] {
  return instances.map(({ name }) => name);
}

function allNames(topology: Topology): string[] {
  return names([...topology.replicas, ...nodesOf(topology)]);
}

function isProtected(topology: Topology, name: string): boolean {
  return [...topology.replicas, ...nodesOf(topology)].find((each) => each.name === name)?.deletionProtection === true;
}

function without(some: readonly string[], others: readonly string[]): string[] {
  return some.filter((name) => !others.includes(name));
}

function isIn(names: readonly string[]): (name: string) => boolean {
  return (name) => names.includes(name);
}

function differ(a: readonly Instance[], b: readonly Instance[]): boolean {
  return JSON.stringify(a) !== JSON.stringify(b);
}
