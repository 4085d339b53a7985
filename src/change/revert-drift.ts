import type { Diagnostic } from "../cluster/diagnostic.ts";
import type { ResourceChange } from "../plan/resource-change.ts";
import type { Topology } from "../topology/topology.ts";
import type { Proposal } from "./situation.ts";

/**
 * Sets back what was changed outside Quorate, before all other steps: each of them starts from what Quorate has made. Before a
 * `deletion` of the whole cluster, also what restarts instances.
 */
export function revertDrift(observed: Topology, deletion = false): Proposal {
  return {
    kind: "revert-drift",
    subject: observed.settings.name,
    title: "Revert changes made outside Quorate",
    before: observed,
    after: observed,
    endpoint: deletion
      ? { interruption: "outage", reason: "replicas may restart before the cluster is deleted" }
      : { interruption: "none", reason: "no replica restarts and no route changes" },
  };
}

/** Names the ranges that get access again: a person may have removed them on purpose. */
export function letsInAgain(drift: readonly ResourceChange[]): Diagnostic[] {
  return drift.flatMap(({ address, before, after }): Diagnostic[] => {
    const old = rangesOf(before);
    const added = rangesOf(after).filter((range) => !old.includes(range));
    if (added.length === 0) return [];
    return [
      {
        severity: "warning",
        code: "Q086",
        message: `Reverting ${address} gives ${added.join(", ")} access again`,
        remedy: "If their access was removed on purpose, change the cluster file instead, then plan again",
      },
    ];
  });
}

function rangesOf(attributes: ResourceChange["after"]): string[] {
  const ranges = attributes?.["source_ranges"];
  return Array.isArray(ranges) ? ranges.filter((range) => typeof range === "string") : [];
}
