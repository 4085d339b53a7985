/**
 * Empty values that released google providers and gcloud send by themselves, by field. Google's discovery documents forbid them
 * or would have them stored, but these clients work against Google, so Google must ignore them.
 */
const ignored: ReadonlyMap<string, unknown> = new Map<string, unknown>([
  ["enableMeshCaCompatibility", false],
  ["initialNatIps", []],
  ["instanceTerminationAction", ""],
  ["nodeAffinities", [null]],
  ["replacementMethod", ""],
  ["resourcePolicies", { workloadPolicy: null }],
]);

/** Returns a request's body without the empty values that Google ignores. */
export function withoutProviderQuirks(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutProviderQuirks);
  if (typeof value !== "object" || value === null) return value;
  const kept = Object.entries(value).filter(
    ([field, part]) => !(ignored.has(field) && JSON.stringify(part) === JSON.stringify(ignored.get(field))),
  );
  return Object.fromEntries(kept.map(([field, part]) => [field, withoutProviderQuirks(part)]));
}
