import type { PlannedChange } from "../../terraform/plan-json.ts";
import { logicalId, resourceType } from "../../topology/names.ts";
import { RunError } from "../run-error.ts";

/**
 * Throws a RunError where a cluster would be created over another one of its name, such as one in another region: the
 * project has only one service account, one set of secrets and firewall rules of a name, and both would use them. The rule
 * for the replicas names the endpoint's IP. So where the rule exists without that IP, it is of another cluster.
 */
export function refuseSameName(cluster: string, planned: readonly PlannedChange[]): void {
  const at = (type: string, id: string) => planned.find(({ address }) => address === `${type}.${id}`);
  const rule = at(resourceType.firewall, logicalId.apiInternal)?.importing ?? null;
  const ip = at(resourceType.address, logicalId.endpoint);
  if (rule === null || ip?.actions.join() !== "create") return;
  throw new RunError(
    "name-taken",
    `The project has another cluster with the name ${cluster}, or what is left of one; nothing was changed`,
    "Rename this cluster in the file. If it is the same cluster, correct the region and the backend",
    planned.flatMap(({ address, importing }) => (importing === null ? [] : [`${address}: ${importing} exists`])),
  );
}
