/** A resource of Compute Engine. No part of it means anything to a shell. */
export interface Located {
  readonly project: string;
  /** Absent: it is global. */
  readonly place?: { readonly level: "zone" | "region"; readonly name: string };
  /** As the API has it, such as `targetPools`. */
  readonly collection: string;
  readonly name: string;
}

const pattern = /projects\/([\w.:-]+)\/(?:global|(zone|region)s\/([a-z0-9-]+))\/(\w+)\/([a-z][a-z0-9-]*)$/;

/** What a link of GCE leads to; undefined for any other text. */
export function located(link: string): Located | undefined {
  const [, project, level, place = "", collection = "", name = ""] = pattern.exec(link) ?? [];
  if (project === undefined) return undefined;
  return {
    project,
    collection,
    name,
    ...((level === "zone" || level === "region") && { place: { level, name: place } }),
  };
}

/** A name of Kubernetes in a description, which controllers write as JSON. Anybody may have written something else there. */
export function describedAs(description: string, key: string): string | undefined {
  try {
    const value: unknown = JSON.parse(description)[`kubernetes.io/${key}`];
    return typeof value === "string" && /^[a-z0-9./-]{1,253}$/.test(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Whether an instance is named as the nodes of a cluster's pools are. Pools have no hyphen, so no other cluster's node is. */
export function isNodeOf(cluster: string, instance: string): boolean {
  return new RegExp(`^${cluster}-[a-z][a-z0-9]*(-[0-9]+)?-[a-z]-[a-z0-9]{4}$`).test(instance);
}
