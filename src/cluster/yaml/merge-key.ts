import { type Document, isAlias, isMap, isScalar, isSeq, type Pair, type YAMLMap } from "yaml";
import type { Finding } from "./finding.ts";
import { keyOf, resolved, startOf } from "./node.ts";

/** A mapping with its merge keys (`<<`) resolved. */
interface Merged {
  /** In the file's order. A mapping's own key wins over a merged one; of merged ones, the first wins. */
  readonly pairs: readonly Pair[];
  /** Own pairs that stand before a merge key that brings the same key. Helm lets the merged one win there. */
  readonly disputed: readonly Pair[];
  readonly findings: readonly Finding[];
}

/** Resolving each mapping once bounds the work, however often aliases repeat it. */
const cache = new WeakMap<YAMLMap, Merged | "resolving">();

/** Returns the pairs of a mapping, with those that its merge keys bring. */
export function merged(map: YAMLMap, document: Document): Merged {
  const known = cache.get(map);
  if (typeof known === "object") return known;
  cache.set(map, "resolving");
  const own = new Map<string | undefined, number>(map.items.map((pair, index) => [keyOf(pair), index]));
  const seen = new Set<string | undefined>();
  const [pairs, disputed, findings] = [[] as Pair[], new Set<Pair>(), new Set<Finding>()];
  for (const [index, pair] of map.items.entries()) {
    if (!isMergeKey(pair)) {
      pairs.push(pair);
      continue;
    }
    const value = resolved(pair.value, document);
    for (const written of isSeq(value) ? value.items : [pair.value]) {
      const source = resolved(written, document);
      if (!isMap(source) || cache.get(source) === "resolving") {
        findings.add(notMergeable(written, source, pair));
        continue;
      }
      const inner = merged(source, document);
      for (const finding of inner.findings) findings.add(finding);
      for (const each of inner.disputed) disputed.add(each);
      for (const brought of inner.pairs) {
        const key = keyOf(brought);
        const at = own.get(key);
        if (at === undefined && !seen.has(key)) pairs.push(brought);
        if (at !== undefined && at < index) disputed.add(map.items[at] as Pair);
        seen.add(key);
      }
    }
  }
  const result: Merged = { pairs, disputed: [...disputed], findings: [...findings] };
  cache.set(map, result);
  return result;
}

function isMergeKey({ key }: Pair): boolean {
  return isScalar(key) && key.value === "<<" && key.type === "PLAIN" && key.tag === undefined;
}

function notMergeable(written: unknown, source: unknown, { key }: Pair): Finding {
  const what = isMap(source)
    ? "the mapping that it is in"
    : isAlias(written) && source === undefined
      ? "an alias that has no anchor before it"
      : "something that is not a mapping";
  const remedy = "Write <<: *name, where &name marks another mapping further up";
  return { offset: startOf(key) ?? 0, problem: { code: "Q008", message: `This merge key names ${what}`, remedy } };
}
