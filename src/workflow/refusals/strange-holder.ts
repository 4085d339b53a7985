import { endpointPicture } from "../../topology/endpoint/endpoint.ts";
import { logicalId, resourceType } from "../../topology/names.ts";
import { type Resource, View } from "../../topology/resource.ts";
import type { Topology } from "../../topology/topology.ts";
import { RunError } from "../run-error.ts";

/**
 * Throws a RunError where nothing that Quorate knows holds the endpoint's IP, but GCE says that it is in use:
 * clients may be served by that, and a step that takes the IP would have to take it from them.
 */
export function refuseStrangeHolder(topology: Topology, refreshed: readonly Resource[]): void {
  if (endpointPicture(topology).address.on !== "none") return;
  const users = new View(refreshed).get(resourceType.address, logicalId.endpoint)?.texts("users") ?? [];
  if (users.length === 0) return;
  throw new RunError(
    "drift",
    "The endpoint's IP is in use by something that is not in Terraform's state, and that may serve the cluster's clients",
    "Do not delete it while clients need the API. If it belongs to this cluster, import it with `terraform import`. If not, detach the IP from it, then run the command again",
    users,
  );
}
