import type { Diagnostic } from "../cluster/diagnostic.ts";
import { isGrantee } from "../cluster/grants.ts";
import { type ChangePlan, traits } from "../plan/step.ts";
import type { StatusReport } from "../topology/status-report.ts";
import type { Topology } from "../topology/topology.ts";
import { addOnNames, isAddOnReady } from "../topology/workloads/add-ons.ts";
import { admission } from "../topology/workloads/pools.ts";
import type { Snapshot } from "./watch.ts";

/**
 * Says which add-ons are not there, where no gate of the plan will: the one that waited for them may have timed out. And who
 * can install none, where gates would wait in vain.
 */
export function missingAddOns({ steps }: ChangePlan, observed: Topology, snapshot: Snapshot): Diagnostic[] {
  const { replicas, pools = [] } = steps.at(-1)?.after ?? observed;
  const names = [...new Set(replicas.flatMap(addOnNames))];
  const reports = replicas.flatMap(({ name }) => snapshot.get(name) ?? []);
  const admits = names.includes(admission);
  const drains = steps.some((step) => traits(step).drainsNodes);
  // Grants and the accounts of pools came with the same release.
  const hasAccounts = names.some(isGrantee) || pools.some(({ serviceAccount }) => serviceAccount);
  const isOutdated = ({ addOns, nodes, draining, granted }: StatusReport) =>
    addOns === undefined ||
    (hasAccounts && granted === undefined) ||
    (admits && nodes === undefined) ||
    (drains && draining === undefined);
  const outdated = reports.filter(isOutdated).map(({ name }) => name);
  if (names.length > 0 && outdated.length > 0) {
    const message = `${outdated.join(", ")} cannot ${drains ? "drain nodes" : admits ? "let nodes join" : "install add-ons"} yet: the running agent is from an earlier release of Quorate`;
    return [warning(message, "Restart these instances first, one after another")];
  }
  const missing = names.filter((name) => isAddOnReady(name, reports) === false);
  const waits = steps.some(({ gates }) => gates.some(({ check }) => check === "add-ons-ready"));
  if (waits || missing.length === 0) return [];
  const look = "Check `kubectl get pods --all-namespaces` and the replicas' serial consoles";
  return [warning(`${missing.join(", ")} is not ready in the cluster`, look)];
}

function warning(message: string, remedy: string): Diagnostic {
  return { severity: "warning", code: "Q087", message, remedy };
}
