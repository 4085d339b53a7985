import type { PlannedChange } from "../../terraform/plan-json.ts";
import { Attributes } from "../../topology/resource.ts";
import { RunError } from "../run-error.ts";

const clusterLabel = "quorate-cluster";

/**
 * Throws a RunError where a cluster would create what another one has: the resources exist, and their label names the
 * cluster that they belong to.
 */
export function refuseTakenNames(cluster: string, planned: readonly PlannedChange[]): void {
  const taken = planned.flatMap((change) => {
    const owner = ownerOf(change);
    return change.importing === null || owner === undefined || owner === cluster ? [] : [{ change, owner }];
  });
  const [first] = taken;
  if (first === undefined) return;
  throw new RunError(
    "name-taken",
    `The cluster ${first.owner} has resources with names that the replicas of ${cluster} need; nothing was changed`,
    "Rename these replicas in the file, or omit their names to derive them from the cluster's name",
    taken.map(({ change: { address, importing }, owner }) => `${address}: ${importing} belongs to ${owner}`),
  );
}

/** The cluster that a resource belongs to, as its label says; undefined where it has none, or does not exist yet. */
export function ownerOf({ before }: PlannedChange): string | undefined {
  const resource = new Attributes(before);
  const labels = ["effective_labels", "labels"].map((key) => resource.map(key).text(clusterLabel));
  return labels.find((label) => label !== "");
}
