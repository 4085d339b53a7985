import { readClusterMetadata } from "./cluster-metadata.ts";
import { metadataKey } from "./names.ts";
import type { Attributes } from "./resource.ts";
import { sorted } from "./sorted.ts";

/**
 * Metadata keys that came later, with what every release before them ran. That never changes, whatever is the default by
 * now. An instance that lacks such a key is observed with this value, and with the fact that it lacks the key: so a plan
 * names the key that it writes. A setting in `quorate-cluster` that came later has this value as its default in `metadata`.
 */
const earlier: Readonly<Record<string, string>> = {
  [metadataKey.etcdVersion]: "3.6.16",
  [metadataKey.osLogin]: "",
  [metadataKey.dns]: "",
};

/** The value of a key that may have come later than the instance. */
export function laterText(metadata: Attributes, key: string): string {
  return metadata.text(key) || (earlier[key] ?? "");
}

/** What the metadata lacks that is written today: keys, and paths such as `quorate-cluster.endpoint.kind`. */
export function lackingKeys(metadata: Attributes): readonly string[] {
  const cluster = metadata.text(metadataKey.cluster);
  const settings = readClusterMetadata(cluster);
  const within = settings === undefined ? [] : lackingPaths(settings, JSON.parse(cluster));
  // An instance without a member of etcd gets no version of it.
  const expected = Object.keys(earlier).filter(
    (key) => key !== metadataKey.etcdVersion || !metadata.has(metadataKey.etcdServers),
  );
  return sorted([
    ...expected.filter((key) => metadata.text(key) === ""),
    ...within.map((path) => `${metadataKey.cluster}.${path}`),
  ]);
}

/** Paths of what a value has and an older form of it has not. */
export function lackingPaths(value: object, older: unknown): string[] {
  const there = isRecord(older) ? older : {};
  return Object.entries(value).flatMap(([key, item]) => {
    if (!(key in there)) return [key];
    return isRecord(item) ? lackingPaths(item, there[key]).map((path) => `${key}.${path}`) : [];
  });
}

/** The metadata as the release wrote it that made the instance: without what it lacks. */
export function withoutKeys(
  metadata: Readonly<Record<string, string>>,
  lacks: readonly string[],
): Record<string, string> {
  const left = { ...metadata };
  for (const path of lacks) {
    const [key = "", ...within] = path.split(".");
    if (within.length === 0) delete left[key];
    else left[key] = JSON.stringify(withoutPath(JSON.parse(left[key] ?? "{}"), within));
  }
  return left;
}

function withoutPath(value: unknown, [key = "", ...rest]: readonly string[]): unknown {
  if (!isRecord(value)) return value;
  const { [key]: item, ...others } = value;
  return rest.length === 0 ? others : { ...value, [key]: withoutPath(item, rest) };
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
