import type { Gate } from "../../plan/gate.ts";
import type { Topology } from "../../topology/topology.ts";
import { chartChanges } from "../../topology/workloads/charts.ts";

/** What becomes of charts, as parts of a step's title: "take chart cilium from 1.20.0 to 1.20.1". */
export function chartParts(before: Topology, after: Topology): string[] {
  return chartChanges(before, after).map((change) => {
    const { name, chart } = change;
    if (change.does !== "upgrade") return `${change.does} chart ${name} ${chart.version} in ${chart.namespace}`;
    const { was } = change;
    if (was.version !== chart.version) return `change chart ${name} from ${was.version} to ${chart.version}`;
    const sameArchive = was.digest === chart.digest && was.chart === chart.chart;
    return `change the ${sameArchive ? "values" : "archive"} of chart ${name}`;
  });
}

/**
 * What the last step of a plan waits for: the charts that the whole plan changes. No earlier step does, because their pods may need
 * nodes that come later.
 */
export function chartGates(from: Topology | null, to: Topology | null): Gate[] {
  const names = new Set(to === null ? [] : chartChanges(from, to).map(({ name }) => name));
  return [...names].map((subject) => ({ when: "after", check: "chart-ready", subject }));
}
