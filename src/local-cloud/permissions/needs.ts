/** A permission that a call always needs, or one that it needs only where its subject has something at a path. */
type Need = string | readonly [permission: string, where: string];

/**
 * What a method needs. The subject of a call is its body; of a deletion, the resource that is deleted; of an upload, the
 * object that is overwritten. A path such as `disks.source` goes through lists; `addressType=INTERNAL` asks for a value, by a
 * regular expression.
 */
export type Needs = readonly Need[];

/** The permissions that a call needs, each once. */
export function neededPermissions(needs: Needs, subject: unknown): readonly string[] {
  const needed = needs.flatMap((need) => {
    if (typeof need === "string") return [need];
    const [path = "", value] = need[1].split("=");
    const found = valuesAt(subject, path.split("."));
    return found.some((each) => (value === undefined ? isSet(each) : new RegExp(`^${value}$`).test(String(each))))
      ? [need[0]]
      : [];
  });
  return [...new Set(needed)];
}

function valuesAt(value: unknown, path: readonly string[]): readonly unknown[] {
  if (Array.isArray(value)) return value.flatMap((each) => valuesAt(each, path));
  const [field, ...rest] = path;
  if (field === undefined) return [value];
  return typeof value === "object" && value !== null ? valuesAt((value as Record<string, unknown>)[field], rest) : [];
}

function isSet(value: unknown): boolean {
  if (typeof value === "object" && value !== null) return Object.keys(value).length > 0;
  return value !== undefined && value !== null && value !== "" && value !== false;
}
