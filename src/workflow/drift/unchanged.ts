import type { ResourceChange } from "../../plan/resource-change.ts";
import { guard, type Violation } from "../../terraform/guard.ts";
import type { PlannedChange } from "../../terraform/plan-json.ts";
import type { Topology } from "../../topology/topology.ts";
import { reviewedChanges } from "../reviewed-changes.ts";

/**
 * What in Terraform's plan of a topology that is there would change it. Two things may: replicas that a torn step has left with
 * different lists get the same one, and what `known` does not have is found and imported. So may `drift`, where
 * setting it back was accepted.
 */
export function unchanged(
  planned: readonly PlannedChange[],
  topology: Topology,
  known: Topology,
  drift: readonly ResourceChange[] = [],
): Violation[] {
  return guard(planned, reviewedChanges(drift, topology, topology, known));
}
