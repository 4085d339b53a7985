import { changedAll, type Fleet } from "../../topology/fleet.ts";
import type { Instance, Topology } from "../../topology/topology.ts";
import type { Proposal } from "../situation.ts";

/** Returns the topology in which these replicas transfer etcd's leadership again when they are drained. */
export function yieldingLeadership(topology: Topology, names: readonly string[]): Topology {
  return changedAll(topology, (instance) => {
    const { keepsLeadership: _, ...yielding } = instance;
    return names.includes(instance.name) ? yielding : instance;
  });
}

/**
 * Adds to a replica's drain whether its etcd keeps running. If so, it stays the leader: etcd drops writes during a transfer.
 * `step` is undefined if the replica is drained already, perhaps by an interrupted plan with another purpose.
 */
export function withLeadership(
  current: Topology,
  fleet: Fleet,
  { name, keepsLeadership }: Instance,
  step: Proposal | undefined,
  etcdRuns: boolean,
): Proposal | undefined {
  if (!fleet.votes) return step;
  if (step?.after) {
    const keeping = changedAll(step.after, (each) => (each.name === name ? { ...each, keepsLeadership: true } : each));
    return { ...step, after: etcdRuns ? keeping : yieldingLeadership(step.after, [name]) };
  }
  if (etcdRuns || !keepsLeadership) return undefined;
  return {
    kind: "update-settings",
    subject: name,
    title: `Let ${name} transfer etcd's leadership`,
    before: current,
    after: yieldingLeadership(current, [name]),
    endpoint: { interruption: "none", reason: "the replica is drained; the others keep serving" },
  };
}
