import { isDeepStrictEqual } from "node:util";
import { type Grantee, isGrantee } from "../../cluster/grants.ts";
import { sorted } from "../sorted.ts";
import type { StatusReport } from "../status-report.ts";
import type { Instance, Topology } from "../topology.ts";

/** What an instance keeps in the cluster beside the control plane, by the add-on's name. */
function addOnsOf({ addOns }: Pick<Instance, "addOns">): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(addOns ?? "{}"));
  } catch {
    return {};
  }
}

export function addOnNames(instance: Pick<Instance, "addOns">): readonly string[] {
  return sorted(Object.keys(addOnsOf(instance)));
}

/** What becomes of each add-on, as people say it, if an instance gets other manifests. */
export function addOnChanges(before: Instance, after: Instance) {
  const [was, is] = [addOnsOf(before), addOnsOf(after)];
  return sorted([...Object.keys(was), ...Object.keys(is)])
    .filter((name) => !isDeepStrictEqual(was[name], is[name]))
    .map((name) => `${name in is ? (name in was ? "update" : "install") : "remove"} ${name}`);
}

/**
 * Whether the cluster has an add-on as it should, by what replicas report: one that has seen it is enough. null where nobody can say,
 * because its agent is from an earlier release.
 */
export function isAddOnReady(name: string, reports: readonly StatusReport[]): boolean | null {
  const known = reports.flatMap(({ addOns }) => (addOns === undefined ? [] : [addOns]));
  return known.length === 0 ? null : known.some((names) => names.includes(name));
}

/** Whether replicas say that an add-on is off, because Google does not accept it yet. */
export function waitsForGrant(name: string, reports: readonly StatusReport[]): boolean {
  const known = reports.flatMap(({ granted }) => (granted ? [granted] : []));
  return isGrantee(name) && known.length > 0 && !known.flat().includes(name);
}

/** The add-on that makes load balancers for Services. */
export const balancerController: Grantee = "cloud-controller-manager";
/** The add-on by which a deletion tells replicas to delete these Services. */
export const noBalancers = "no-balancers";

export function makesBalancers({ replicas }: Topology): boolean {
  return replicas.flatMap(addOnNames).includes(balancerController);
}

/** The replica with one more add-on. It is applied first: no other one that fails holds it up. */
export function withAddOn(replica: Instance, name: string, manifests: unknown): Instance {
  return { ...replica, addOns: JSON.stringify({ [name]: manifests, ...addOnsOf(replica) }, null, 1) };
}
