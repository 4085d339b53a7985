import type { Topology } from "../../topology/topology.ts";
import { chartChanges } from "../../topology/workloads/charts.ts";
import type { Stake } from "./kind.ts";

/** What Helm does to a cluster. A plan cannot look into a chart, so it says what one is able to do. */
export function changedCharts(from: Topology | null, to: Topology): readonly Stake[] {
  return chartChanges(from, to).map(({ does, name, chart: { chart, version, namespace } }) =>
    does === "remove"
      ? { kind: "lostChart", text: `Removes chart ${name} from ${namespace}, which can delete its volumes and data` }
      : { kind: "chart", text: `Runs chart ${name} (${chart} ${version}) as cluster-admin` },
  );
}
