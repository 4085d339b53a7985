import type { ResourceChange } from "../plan/resource-change.ts";
import type { ReviewedChange } from "../terraform/guard.ts";
import { instanceNames, instancesOf } from "../topology/fleet.ts";
import { printMembers } from "../topology/member-lists.ts";
import { addressDescription, metadataKey, nameIn, resourceType } from "../topology/names.ts";
import { resourceTypes } from "../topology/resource-types.ts";
import type { Topology } from "../topology/topology.ts";
import { foundBeside } from "./adopt.ts";

/**
 * What a real plan of a step may hold (R8): the changes that were reviewed, and that each replica which exists gets
 * the membership of the step's end, which is reviewed as the step's topology. Replicas that a torn step has left with
 * different lists are brought together by that. What the state, as it is `known`, does not have of the step's beginning is
 * imported, and else it changes as anything else does.
 */
export function reviewedChanges(
  changes: readonly ResourceChange[],
  before: Topology | null,
  after: Topology | null,
  known = before,
): ReviewedChange[] {
  const found = before === null || known === null ? [] : foundBeside(known, before);
  const reviewed = withTelling(changes, before, after);
  const named = new Set(reviewed.map(({ address }) => address));
  return [
    ...reviewed.map((change) => ({ ...change, found: found.includes(change.address) })),
    ...found
      .filter((address) => !named.has(address))
      .map((address) => ({ address, actions: ["update"], before: {}, after: {}, found: true })),
  ].map((change) => ({ ...change, ...beforeLabels(change, before) }));
}

/** How a resource looks whose labels are not set yet. Of addresses, only those of replicas are found without being reviewed. */
function beforeLabels(
  { address, after }: ReviewedChange,
  topology: Topology | null,
): Pick<ReviewedChange, "unlabelled"> {
  const [type = "", id = ""] = address.split(".");
  if (resourceTypes[type]?.labelledLater !== true) return {};
  const cluster = type === resourceType.address ? topology?.settings.name : undefined;
  const [replica, node] = [nameIn("replica", id), nameIn("etcd", id)];
  const described =
    cluster &&
    ((replica && addressDescription.replica(cluster, replica)) ?? (node && addressDescription.etcdNode(cluster, node)));
  return { unlabelled: { description: after?.["description"] ?? described } };
}

function withTelling(
  changes: readonly ResourceChange[],
  before: Topology | null,
  after: Topology | null,
): ResourceChange[] {
  const staying = after === null ? [] : instanceNames(after);
  const announced = (before === null ? [] : instancesOf(before))
    .filter(({ instance }) => staying.includes(instance.name))
    .map(({ fleet, instance }) => `${resourceType.instance}.${fleet.id(instance.name)}`);
  const named = new Set(changes.map(({ address }) => address));
  return [
    ...changes.map((change) => (announced.includes(change.address) ? telling(change, after) : change)),
    ...announced
      .filter((address) => !named.has(address))
      .map((address) => telling({ address, actions: ["update"], before: {}, after: {}, afterUnknown: {} }, after)),
  ];
}

/** Stands for whatever was announced to a replica before. Not empty: an empty one would make all metadata new. */
const anyList = "any list";

function telling(change: ResourceChange, after: Topology | null): ResourceChange {
  if (after === null) return change;
  const metadata = (values: ResourceChange["after"], list: string) => ({
    ...values,
    metadata: { ...(values?.["metadata"] as Record<string, unknown> | undefined), [metadataKey.members]: list },
  });
  return { ...change, before: metadata(change.before, anyList), after: metadata(change.after, printMembers(after)) };
}
