import type { Diagnostic } from "../cluster/diagnostic.ts";
import type { ChangePlan } from "../plan/step.ts";
import type { Topology } from "../topology/topology.ts";
import { chartStates } from "../topology/workloads/charts.ts";
import type { Snapshot } from "./watch.ts";

/** Says why charts are not ready, where no gate of the plan will. And who can install none, where gates may wait in vain. */
export function missingCharts({ steps }: ChangePlan, observed: Topology, snapshot: Snapshot): Diagnostic[] {
  const { replicas } = steps.at(-1)?.after ?? observed;
  const reports = replicas.flatMap(({ name }) => snapshot.get(name) ?? []);
  const states = chartStates(replicas, reports);
  const outdated = reports.filter(({ charts }) => charts === undefined).map(({ name }) => name);
  if (states.length > 0 && outdated.length > 0) {
    const message = `${outdated.join(", ")} cannot install charts yet: the running agent is from an earlier release of Quorate`;
    return [
      warning(message, "Restart these instances, one after another, once they have this release's startup script"),
    ];
  }
  const awaited = steps.flatMap(({ gates }) =>
    gates.filter(({ check }) => check === "chart-ready").map(({ subject }) => subject),
  );
  const remedy = "Fix the cause in the cluster file or in the cluster. The installation is retried automatically";
  return states
    .filter(({ name, ready }) => ready === false && !awaited.includes(name))
    .map(({ name, reason }) => warning(`Chart ${name} is not ready: ${reason}`, remedy));
}

function warning(message: string, remedy: string): Diagnostic {
  return { severity: "warning", code: "Q116", message, remedy };
}
