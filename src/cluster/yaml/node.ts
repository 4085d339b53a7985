import { type Alias, type Document, isAlias, isMap, isScalar, isSeq, type Node, type Pair } from "yaml";

/** The pairs of a mapping whose key is `key`. */
export function pairsOf(pairs: readonly Pair[], key: string): Pair[] {
  return pairs.filter((pair) => keyOf(pair) === key);
}

/** A pair's key as text; undefined for keys that are lists, mappings or aliases. */
export function keyOf(pair: Pair): string | undefined {
  return isScalar(pair.key) ? String(pair.key.value) : undefined;
}

/** Resolving an alias walks the whole document. */
const anchored = new WeakMap<Alias, unknown>();

/** What an alias stands for, any other node itself; undefined for nothing, and for an alias without its anchor. */
export function resolved(node: unknown, document: Document): unknown {
  if (!isAlias(node)) return node ?? undefined;
  if (!anchored.has(node)) anchored.set(node, node.resolve(document));
  return anchored.get(node);
}

/** The offset of a node's first character; undefined for what is not there. */
export function startOf(node: unknown): number | undefined {
  return (node as Node | null | undefined)?.range?.[0];
}

/** A node's value for a message: lists and mappings are only distinguished, never built. */
export function plain(node: unknown): unknown {
  if (isScalar(node)) return node.value;
  if (isSeq(node)) return [];
  return isMap(node) ? {} : null;
}

/** True for a key such as `x-pool`. At the top of a file it only holds anchors, as in Docker Compose. */
export function isExtension(pair: Pair): boolean {
  return keyOf(pair)?.startsWith("x-") === true;
}
