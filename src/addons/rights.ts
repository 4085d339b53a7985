import type { Manifest } from "./addon.ts";

export const rbac = "rbac.authorization.k8s.io";

/** What is allowed: in the namespace that the metadata names, or else in the whole cluster. */
export function role(metadata: Manifest["metadata"], ...rules: readonly object[]): Manifest {
  return { apiVersion: `${rbac}/v1`, kind: kindFor(metadata), metadata, rules };
}

/** Gives somebody the role of that name, which is in the same namespace, or in none. */
export function binding(metadata: Manifest["metadata"], name: string, subject: object): Manifest {
  const kind = kindFor(metadata);
  const roleRef = { apiGroup: rbac, kind, name };
  return { apiVersion: `${rbac}/v1`, kind: `${kind}Binding`, metadata, roleRef, subjects: [subject] };
}

/** A role with its binding, for the service account of the same name in `kube-system`. */
export function ownRole(metadata: Manifest["metadata"], ...rules: readonly object[]): readonly Manifest[] {
  const { name } = metadata;
  return [
    role(metadata, ...rules),
    binding(metadata, name, { kind: "ServiceAccount", name, namespace: "kube-system" }),
  ];
}

function kindFor({ namespace }: Manifest["metadata"]): string {
  return namespace === undefined ? "ClusterRole" : "Role";
}

/** A rule of a role. Verbs and resources are divided by spaces; the core group is the empty text. */
export function may(verbs: string, group: string, resources: string) {
  return { apiGroups: [group], resources: resources.split(" "), verbs: verbs.split(" ") };
}

/** The rules by which pods elect a leader with these Leases, and touch no others (A10). */
export function mayLead(...resourceNames: readonly string[]) {
  const group = "coordination.k8s.io";
  return [may("create", group, "leases"), { ...may("get update", group, "leases"), resourceNames }];
}
