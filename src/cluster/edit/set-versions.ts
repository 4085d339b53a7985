import { isDeepStrictEqual } from "node:util";
import { isMap, isNode, isScalar, type Pair, type YAMLMap } from "yaml";
import type { ClusterSpec } from "../cluster-spec.ts";
import { hasErrors } from "../diagnostic.ts";
import { parseClusterFile } from "../parse.ts";
import { diagnose } from "../problem.ts";
import { type FileVersions, fileVersions } from "../releases/next-versions.ts";
import { readDocument } from "../yaml/document.ts";
import type { EditOutcome } from "./edited.ts";
import { deletion, insertion, type Splice, spliced } from "./splice.ts";

const notEditable = {
  code: "Q071",
  message: "The versions are written in YAML that Quorate cannot edit in place",
  remedy: "Write each key on a line of its own, without anchors that others refer to. Or edit the file by hand",
} as const;

/** Writes these versions into the text of a cluster file, and keeps all else. The result is parsed again, and must mean just that. */
export function setVersions(original: string, file: string, versions: FileVersions): EditOutcome {
  const before = parseClusterFile(original, file);
  if (before.spec === undefined) return { refused: before.diagnostics };
  const body = original.replace(/^\uFEFF/, "");
  const text =
    original.slice(0, original.length - body.length) +
    spliced(body, splices(body, fileVersions(before.spec), versions));
  const { spec, diagnostics } = parseClusterFile(text, file);
  if (hasErrors(diagnostics) && diagnostics.some(({ code }) => /^Q(03[01]|18[013])$/.test(code)))
    return { refused: diagnostics };
  if (spec === undefined || !isDeepStrictEqual([fileVersions(spec), rest(spec)], [versions, rest(before.spec)]))
    return { refused: [diagnose(notEditable, before.source.positionOf(["spec", "kubernetesVersion"]))] };
  const known = new Set(before.diagnostics.map(({ message }) => message));
  return { text, spec, instances: [], named: [], warnings: diagnostics.filter(({ message }) => !known.has(message)) };
}

function rest({
  kubernetesVersion: _,
  emulatedVersion: __,
  etcd: { version: ___, ...etcd },
  ...spec
}: ClusterSpec): object {
  return { ...spec, etcd };
}

function splices(text: string, was: FileVersions, is: FileVersions): Splice[] {
  const spec = readDocument(text).document?.get("spec", true);
  const anchor = isMap(spec) ? pairOf(spec, "kubernetesVersion") : undefined;
  if (!isMap(spec) || anchor === undefined) return [];
  const eol = text.includes("\r\n") ? "\r\n" : "\n";
  const indentOf = (pair: Pair) => " ".repeat(rangeOf(pair.key)[0] - lineStart(text, rangeOf(pair.key)[0]));
  const below = (line: string) =>
    insertion(lineEnd(text, rangeOf(anchor.value)[1]), `${eol}${indentOf(anchor)}${line}`);
  const replace = (pair: Pair, value: string | undefined): Splice => {
    const [from, to] = rangeOf(pair.value);
    if (value === undefined) return deletion(lineStart(text, rangeOf(pair.key)[0]) - eol.length, lineEnd(text, to));
    const quote = /^["']/.exec(text.slice(from))?.[0] ?? "";
    return { from, to, text: quote + value + quote };
  };
  const set = (pair: Pair | undefined, value: string | undefined, add: () => Splice) =>
    pair ? replace(pair, value) : add();
  const etcd = spec.get("etcd", true);
  const addEtcd = (): Splice => {
    const [first] = isMap(etcd) ? etcd.items : [];
    if (first === undefined) return below(`etcd: { version: ${is.etcdVersion} }`);
    const line = `version: ${is.etcdVersion}`;
    if (isMap(etcd) && etcd.flow) return insertion(rangeOf(first.key)[0], `${line}, `);
    // Above the first key's comment.
    return insertion(lineEnd(text, rangeOf(pairOf(spec, "etcd")?.key)[1]), eol + indentOf(first) + line);
  };
  const edits: Record<keyof FileVersions, () => Splice> = {
    kubernetesVersion: () => replace(anchor, is.kubernetesVersion),
    emulatedVersion: () =>
      set(pairOf(spec, "emulatedVersion"), is.emulatedVersion, () => below(`emulatedVersion: ${is.emulatedVersion}`)),
    etcdVersion: () => set(isMap(etcd) ? pairOf(etcd, "version") : undefined, is.etcdVersion, addEtcd),
  };
  return (Object.keys(edits) as (keyof FileVersions)[])
    .filter((key) => was[key] !== is[key])
    .map((key) => edits[key]());
}

function pairOf(map: YAMLMap, name: string): Pair | undefined {
  return map.items.find(({ key }) => isScalar(key) && key.value === name);
}

function rangeOf(node: unknown): readonly [from: number, to: number] {
  const [from = 0, to = 0] = (isNode(node) && node.range) || [];
  return [from, to];
}

function lineStart(text: string, at: number): number {
  return text.lastIndexOf("\n", at - 1) + 1;
}

/** Returns the offset before the line break. */
function lineEnd(text: string, at: number): number {
  return at + text.slice(at).search(/\r?\n|$/);
}
