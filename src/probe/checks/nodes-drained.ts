import type { View } from "../view.ts";

/** The subject's nodes take no new pods, and all pods have left them that could. One replica has the turn to see to that. */
export function nodesDrained(subject: string, { snapshot }: View): string | undefined {
  const reports = [...snapshot.values()];
  // Where two report, one of them had the turn before.
  const [known] = reports.flatMap(({ draining }) => draining?.[subject] ?? []).sort((a, b) => b.nodes - a.nodes);
  if (known === undefined) return "the drain has not started yet";
  if (known.nodes === 0) return undefined;
  const nodes = `${known.nodes} ${known.nodes === 1 ? "node has" : "nodes have"} pods`;
  return known.pods.length === 0 ? nodes : `${nodes}; ${known.pods.join(", ")} cannot be evicted or did not terminate`;
}
