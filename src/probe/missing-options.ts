import type { Diagnostic } from "../cluster/diagnostic.ts";
import type { ChangePlan } from "../plan/step.ts";
import type { Topology } from "../topology/topology.ts";
import type { Snapshot } from "./watch.ts";

/** Names the replicas that are to have options for their API servers, and whose agents know of none. */
export function missingOptions({ steps }: ChangePlan, observed: Topology, snapshot: Snapshot): Diagnostic[] {
  const outdated = (steps.at(-1)?.after ?? observed).replicas
    .filter(({ name, apiServer }) => apiServer !== undefined && snapshot.has(name))
    .map(({ name }) => name)
    .filter((name) => snapshot.get(name)?.apiServer === undefined);
  if (outdated.length === 0) return [];
  const message = `${outdated.join(", ")} cannot apply controlPlane.apiServer yet: the running agent is from an earlier release of Quorate`;
  const remedy = "Restart these instances, one after another, once they have this release's startup script";
  return [{ severity: "warning", code: "Q129", message, remedy }];
}
