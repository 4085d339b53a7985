import { isDeepStrictEqual } from "node:util";
import type { ClusterSpec, ReplicaSpec } from "../cluster-spec.ts";
import type { Diagnostic } from "../diagnostic.ts";
import { type ParsedClusterFile, parseClusterFile } from "../parse.ts";
import { diagnose, type Problem } from "../problem.ts";
import type { Path } from "../yaml/source.ts";
import type { EditedList } from "./edited-list.ts";
import { type Splice, spliced } from "./splice.ts";
import { readWrittenList, type WrittenList } from "./written-list.ts";

/** An edited cluster file. */
export interface Edited {
  readonly text: string;
  readonly spec: ClusterSpec;
  /** The instances that were added or removed. */
  readonly instances: readonly ReplicaSpec[];
  /** Instances that had a default name, which the file writes out now. */
  readonly named: readonly string[];
  /** Warnings that the file did not draw before. */
  readonly warnings: readonly Diagnostic[];
}

/** What became of an edit: a new text, or why there is none. */
export type EditOutcome = Edited | { readonly refused: readonly Diagnostic[] };

/** An instance to add. Without a machine type it inherits that of its section. */
export type NewInstance = Pick<ReplicaSpec, "name" | "zone"> & { readonly machineType: string | undefined };

/** What an edit does to a valid file: splices of its text (undefined where they cannot be made), or problems. */
export type Change =
  | {
      readonly splices: readonly Splice[] | undefined;
      readonly added?: readonly NewInstance[];
      readonly removed?: readonly ReplicaSpec[];
      readonly named?: readonly string[];
    }
  | { readonly problems: readonly Problem[] };

const byteOrderMark = "\uFEFF";

/**
 * Edits a list in the text of a cluster file; `file` is only the name that positions carry. The new text is parsed again: it
 * must be valid and mean the old spec with exactly the change that was asked for, or the edit is refused.
 */
export function edit(
  original: string,
  file: string,
  list: EditedList,
  changeOf: (spec: ClusterSpec, instances: readonly ReplicaSpec[], written: WrittenList) => Change,
): EditOutcome {
  const before = parseClusterFile(original, file);
  if (before.spec === undefined) return { refused: before.diagnostics };
  const instances = list.of(before.spec);
  if (instances === undefined) return refuse(before, ["spec"], [noList(list)]);
  const mark = original.startsWith(byteOrderMark) ? byteOrderMark : "";
  const written = readWrittenList(original.slice(mark.length), list.path);
  if (written === undefined) return refuse(before, list.path, [notEditable(list)]);
  const change = changeOf(before.spec, instances, written);
  if ("problems" in change) return refuse(before, list.path, change.problems);
  if (change.splices === undefined) return refuse(before, list.path, [notEditable(list)]);
  const text = mark + likeAtEnd(written.text, spliced(written.text, change.splices));
  const { spec, diagnostics } = parseClusterFile(text, file);
  const { added = [], removed = [], named = [] } = change;
  const stay = instances.filter(({ name }) => !removed.some((gone) => gone.name === name));
  const found = spec && list.of(spec)?.slice(stay.length);
  if (
    spec === undefined ||
    found === undefined ||
    !isDeepStrictEqual(spec, list.with(before.spec, [...stay, ...asFound(added, found)]))
  ) {
    return refuse(before, list.path, [notEditable(list)]);
  }
  const known = new Set(before.diagnostics.map(({ message }) => message));
  return {
    text,
    spec,
    instances: [...removed, ...found],
    named,
    warnings: diagnostics.filter(({ message }) => !known.has(message)),
  };
}

function notEditable({ noun }: EditedList): Problem {
  return {
    code: "Q071",
    message: `The ${noun}s are written in YAML that Quorate cannot edit in place`,
    remedy: `Write each ${noun} after a hyphen on its own lines. Move anchors that others refer to under a top-level key that begins with x-. Or edit the file by hand`,
  };
}

function noList({ noun }: EditedList): Problem {
  return {
    code: "Q070",
    message: `The cluster has no ${noun}s: etcd runs on its replicas`,
    remedy: "Add or remove replicas instead",
  };
}

function refuse({ source }: ParsedClusterFile, path: Path, problems: readonly Problem[]): EditOutcome {
  const position = source.positionOf(path);
  return { refused: problems.map((problem) => diagnose(problem, position)) };
}

/** A file without a final line break stays one. */
function likeAtEnd(before: string, after: string): string {
  return before.endsWith("\n") ? after : after.replace(/\r?\n$/, "");
}

/** The new instances with the machine types that they inherit, where they have none of their own. */
function asFound(added: readonly NewInstance[], found: readonly ReplicaSpec[]): ReplicaSpec[] {
  return added.map((each, index) => ({
    ...each,
    machineType: each.machineType ?? found[index]?.machineType ?? "",
  }));
}
