import type { Diagnostic } from "../cluster/diagnostic.ts";
import { refusal } from "../plan/refusal.ts";
import { etcdTopology, fleetsOf } from "../topology/fleet.ts";
import { isBegun } from "../topology/observe-begun.ts";
import { type ClusterSettings, fixedSettings } from "../topology/settings.ts";
import type { Instance, Topology } from "../topology/topology.ts";
import { endpointSteps } from "./endpoint/endpoint-steps.ts";
import { find, isOnly, stays } from "./situation.ts";

/** Everything about a change that no sequence of steps can do, each with its way out. */
export function preflight(observed: Topology, desired: Topology): Diagnostic[] {
  const moved = changedTopology(observed, desired);
  if (moved !== undefined) return [moved];
  const pairs = fleetsOf(observed).flatMap((fleet) =>
    fleet.of(observed).flatMap((before) => {
      const after = find(desired, fleet, before.name);
      const only = isOnly(observed, desired, fleet, before.name) ? fleet.noun : undefined;
      return after === undefined ? [] : [{ before, after, only }];
    }),
  );
  const changes = [...shrunkDisks(pairs), ...pairs.flatMap(irreplaceable)];
  const begun = isBegun(observed);
  return [...changedSettings(observed, desired.settings, begun), ...changes];
}

/** Where etcd runs is the same for a cluster's life. */
function changedTopology(observed: Topology, desired: Topology): Diagnostic | undefined {
  const [was, is] = [etcdTopology(observed), etcdTopology(desired)];
  if (was === is) return undefined;
  return refusal(
    "Q050",
    `spec.etcd.topology cannot change on an existing cluster (it is ${was}, the file says ${is})`,
    `Set spec.etcd.topology back to ${was}, or create another cluster and move the workloads`,
    ["spec", "etcd", "topology"],
  ).refused;
}

/** What only the old kind of endpoint has says no more than the kind does. */
function changedSettings(observed: Topology, after: ClusterSettings, begun: boolean): Diagnostic[] {
  const wanted = fixedSettings(after);
  const instead = (field: string, b: unknown) =>
    field === "spec.endpoint.kind" ? endpointSteps(observed).instead?.(String(b)) : undefined;
  return [...fixedSettings(observed.settings)]
    .map(([field, a]) => ({ field, a, b: wanted.get(field) }))
    .filter(({ a, b }) => b !== undefined && a !== b)
    .map(({ field, a, b }) => {
      const message = `${field} cannot change on an existing cluster (it is ${a}, the file says ${b})`;
      return refusal(
        "Q050",
        message,
        begun ? undone(field, a) : wayOut(field, a, b, instead(field, b)),
        field.split("."),
      ).refused;
    });
}

function undone(field: string, a: unknown): string {
  return `Set ${field} back to ${a}, or run \`quorate delete\` first: there is no replica yet, only resources left by an interrupted creation`;
}

function wayOut(field: string, a: unknown, b: unknown, instead: string | undefined): string {
  if (field !== "metadata.name" && field !== "spec.project") {
    return `Set ${field} back to ${a}${instead ? ` and ${instead}` : ""}, or create another cluster and move the workloads`;
  }
  return `Set ${field} back to ${a}. To create ${b} as a new cluster, write another file. ${a} keeps running until you delete it with \`quorate delete\``;
}

/** An instance as it is and as it is wanted. `only`: what it is, if there is no other one. */
interface Pair {
  readonly before: Instance;
  readonly after: Instance;
  readonly only: string | undefined;
}

/** Groups the instances by how a value of theirs changes, so that one key of the file gets one diagnostic. */
function changesOf<Value>(pairs: readonly Pair[], read: (instance: Instance) => Value) {
  const changes = new Map<string, { was: Value; is: Value; names: string[] }>();
  for (const { before, after } of pairs) {
    const [was, is] = [read(before), read(after)];
    const key = JSON.stringify([was, is]);
    if (was !== is) changes.set(key, { was, is, names: [...(changes.get(key)?.names ?? []), before.name] });
  }
  return [...changes.values()];
}

function shrunkDisks(pairs: readonly Pair[]): Diagnostic[] {
  const kept = pairs.filter(({ before, after }) => before.etcdDisk?.type === after.etcdDisk?.type);
  return changesOf(kept, ({ etcdDisk }) => etcdDisk?.sizeGb ?? 0)
    .filter(({ was, is }) => was > is)
    .map(({ was, is, names }) => {
      const disks = `${names.length === 1 ? "disk" : "disks"} of ${names.join(", ")}`;
      const message = `The data ${disks} cannot shrink from ${was} GB to ${is} GB`;
      return refusal("Q052", message, `Set etcd.disk.sizeGb to at least ${was}`).refused;
    });
}

/** Refuses a change that needs a new instance in place of the only one. */
function irreplaceable({ before, after, only }: Pair): Diagnostic[] {
  if (only === undefined || stays(before, after)) return [];
  const message =
    before.markedForReplacement === true
      ? `${before.name} is marked for replacement, but is now the only ${only}`
      : `${before.name} is the only ${only}, and its zone, image, machine series or disk type cannot change without a new instance`;
  const remedy = `Rename the ${only} in the file: the new one is added first, then the old one is removed`;
  return [refusal("Q056", message, remedy).refused];
}
