import { observe } from "../topology/observe.ts";
import { observeBegun } from "../topology/observe-begun.ts";
import type { Resource } from "../topology/resource.ts";
import type { Topology } from "../topology/topology.ts";
import { RunError } from "./run-error.ts";

/**
 * The topology that is to come of a cluster: null where it is to be deleted, undefined where that is not known.
 */
export type Wanted = Topology | null | undefined;

/**
 * The topology that Terraform's resources show; null for no cluster. For a deletion, what is left of one is none. What an
 * interrupted creation has left is a topology without replicas, where the creation of the wanted one cannot go on from it.
 * Throws a RunError for a state that no plan can start from.
 */
export function observeState(resources: readonly Resource[], wanted?: Wanted): Topology | null {
  const observation = observe(resources);
  switch (observation.kind) {
    case "none":
      return wanted ? observeBegun(resources, wanted) : null;
    case "cluster":
      return observation.topology;
    case "lost":
      if (wanted === null) return null;
      throw new RunError(
        "unusable-state",
        `All instances of the cluster are gone. Only these data disks are left: ${observation.disks.join(", ")}`,
        "Quorate cannot restore a cluster yet. Copy the data that you need from these disks, then run `quorate delete`",
      );
    case "foreign":
      throw new RunError(
        "unusable-state",
        `The state holds instances that Quorate did not create: ${observation.addresses.join(", ")}`,
        "Check that the file's backend, project and name are this cluster's",
      );
  }
}
