import type { Diagnostic } from "../cluster/diagnostic.ts";
import { isGrantee } from "../cluster/grants.ts";
import type { ChangePlan } from "../plan/step.ts";
import type { Topology } from "../topology/topology.ts";
import { addOnNames, waitsForGrant } from "../topology/workloads/add-ons.ts";
import type { Snapshot } from "./watch.ts";

/** Says which add-ons may be off after a plan: new ones, and those of which replicas say so. */
export function missingGrants(
  { steps }: ChangePlan,
  observed: Topology | null,
  snapshot: Snapshot | null,
): Diagnostic[] {
  const last = steps.at(-1);
  const [had, has] = [granteesIn(observed), granteesIn(last === undefined ? observed : last.after)];
  const reports = (observed?.replicas ?? []).flatMap(({ name }) => snapshot?.get(name) ?? []);
  const off = has.filter((name) => !had.includes(name) || waitsForGrant(name, reports));
  if (off.length === 0) return [];
  const message = `Disabled until an administrator grants IAM permissions: ${off.join(", ")}`;
  const remedy =
    "When the cluster runs, `quorate doctor` prints the commands. A chart or a drain that needs the add-on waits for them";
  return [{ severity: "warning", code: "Q117", message, remedy }];
}

function granteesIn(topology: Topology | null): readonly string[] {
  return [...new Set(topology?.replicas.flatMap(addOnNames))].filter(isGrantee);
}
