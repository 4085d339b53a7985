import type { Topology } from "../../topology/topology.ts";
import { groupsOf, nameInFile, sizeOf } from "../../topology/workloads/pools.ts";
import { nodesAtOnce, rolloutsOf } from "../../topology/workloads/rollout.ts";
import type { Stake } from "./kind.ts";

/** Nodes that go with what pods keep on them. Those of a group that only shrinks are Google's choice, so that nobody drains them. */
export function lostNodes(from: Topology, to: Topology): readonly Stake[] {
  const emptied = [...lost(from, to, (left) => left === 0), ...lostAutoscaled(from, to)];
  const picked = lost(from, to, (left) => left > 0);
  const stake = (nodes: readonly string[], what: string): Stake[] =>
    nodes.length === 0 ? [] : [{ kind: "nodes", text: `Deletes ${nodes.join(", ")} ${what}` }];
  return [
    ...stake(emptied, "after draining them: their pods' local data is lost"),
    ...stake(picked, "without draining them: their pods have 45 s to terminate"),
    ...pausedPods(from, to),
  ];
}

/** Returns the replacements of pools during which all pods of a workload may be down together. */
function pausedPods({ pools: had = [] }: Topology, { pools: has = [], replicas }: Topology): readonly Stake[] {
  return had.flatMap((old): Stake[] => {
    const [name, size] = [nameInFile(old), sizeOf(old)];
    const successor = has.find((pool) => nameInFile(pool) === name && pool.name !== old.name);
    if (successor === undefined) return [];
    const pods = "pods without a PodDisruptionBudget";
    if (successor.maxNodes && sizeOf(successor) === 0 && (size > 0 || old.maxNodes))
      return [{ kind: "placement", text: `Starts the new pool ${name} without nodes: ${pods} are down for minutes` }];
    if (size < 2 || nodesAtOnce(size, rolloutsOf(replicas[0])[name]) < size) return [];
    return [{ kind: "nodes", text: `Drains all nodes of pool ${name} at once: ${pods} stop together` }];
  });
}

/** How many nodes each pool loses in the zones of which this holds, by how many are left there. */
function lost(
  { pools: had = [] }: Topology,
  { pools: has = [] }: Topology,
  counts: (left: number) => boolean,
): readonly string[] {
  return had.flatMap((pool) => {
    if (pool.maxNodes) return [];
    const nodes = has.find(({ name }) => name === pool.name)?.nodes ?? {};
    const gone = Object.entries(pool.nodes).reduce((sum, [zone, count]) => {
      const left = nodes[zone] ?? 0;
      return sum + (counts(left) ? Math.max(0, count - left) : 0);
    }, 0);
    return gone === 0 ? [] : [`${gone} of the ${sizeOf(pool)} nodes of pool ${pool.name}`];
  });
}

/** The groups that autoscaled pools lose. No plan knows how many nodes these have. */
function lostAutoscaled({ pools: had = [] }: Topology, { pools: has = [] }: Topology): readonly string[] {
  const left = has.flatMap(groupsOf);
  const gone = had.flatMap((pool) => (pool.maxNodes ? groupsOf(pool) : [])).filter((group) => !left.includes(group));
  return gone.length === 0 ? [] : [`all nodes of ${gone.join(", ")}`];
}
