import type { Code } from "../cluster/codes.ts";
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
  const changes = fleetsOf(observed).flatMap((fleet) =>
    fleet.of(observed).flatMap((before) => {
      const after = find(desired, fleet, before.name);
      return after === undefined
        ? []
        : instanceChanges(before, after, isOnly(observed, desired, fleet, before.name) ? fleet.noun : undefined);
    }),
  );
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

/**
 * What an instance that exists cannot become, not even by removing it and adding it again. `only`: what it is, where there is no
 * other one.
 */
function instanceChanges(before: Instance, after: Instance, only: string | undefined): Diagnostic[] {
  const found: Diagnostic[] = [];
  const refuse = (code: Code, message: string, remedy: string) => found.push(refusal(code, message, remedy).refused);
  const { name } = before;
  if (before.kubernetesVersion !== after.kubernetesVersion) {
    refuse(
      "Q051",
      `Changing kubernetesVersion is not implemented yet (${name} runs ${before.kubernetesVersion}, the file asks for ${after.kubernetesVersion})`,
      `Set kubernetesVersion back to ${before.kubernetesVersion} until upgrades are implemented`,
    );
  }
  const [was, is] = [before.etcdDisk, after.etcdDisk];
  if (was !== undefined && was.type === is?.type && was.sizeGb > is.sizeGb) {
    refuse(
      "Q052",
      `The data disk of ${name} cannot shrink from ${was.sizeGb} GB to ${is.sizeGb} GB`,
      `Set etcd.disk.sizeGb to at least ${was.sizeGb}`,
    );
  }
  if (only !== undefined && !stays(before, after)) {
    refuse(
      "Q056",
      before.markedForReplacement === true
        ? `${name} is marked for replacement, but is now the only ${only}`
        : `${name} is the only ${only}, and its zone, image, machine series or disk type cannot change without a new instance`,
      `Rename the ${only} in the file: the new one is added first, then the old one is removed`,
    );
  }
  return found;
}
