import { type ClusterFile, diagnosticsOf, isBad } from "../../adapters/cluster-files.ts";
import { addInstances } from "../../cluster/edit/add-instances.ts";
import type { EditOutcome } from "../../cluster/edit/edited.ts";
import { removeInstances } from "../../cluster/edit/remove-instances.ts";
import type { InstanceLabel } from "../../github/instance-label.ts";
import { type PullRequest, sinceBase } from "../../github/pull-request.ts";
import { renderMarkdownDiagnostics } from "../../report/markdown/markdown.ts";
import { inlineCode } from "../../report/markdown/markdown-text.ts";
import { annotate } from "../annotate.ts";
import type { Run } from "../run.ts";
import { CommittedFiles } from "./committed-files.ts";

/** A cluster file as labels want it. */
export interface LabelledFile {
  readonly file: ClusterFile;
  readonly text: string;
  /** What the labels have changed: a sentence for each operation. */
  readonly done: string;
}

/** What came of labels: files that change, and for the rest why it cannot be followed, in Markdown. */
export interface Labelled {
  readonly files: readonly LabelledFile[];
  readonly refused: readonly string[];
}

/**
 * What labels make of the cluster files of a pull request's head. Those of one cluster are one edit: two labels may add
 * what one alone may not, and either all of them are followed or none.
 */
export async function editLabelled(
  { github, inputs }: Run,
  pull: PullRequest,
  labels: readonly InstanceLabel[],
): Promise<Labelled> {
  const files = new CommittedFiles(github, inputs.files);
  const { mergeBase } = await sinceBase(github, pull);
  const [now, old] = await Promise.all([files.list(pull.head.sha), files.list(mergeBase)]);
  const all = [...now.clusters.values()];
  const changed = all.filter(({ path, sha }) => old.clusters.get(path)?.sha !== sha);
  const refused: string[] = [];
  const byFile = new Map<string, { readonly file: ClusterFile; readonly labels: InstanceLabel[] }>();
  for (const label of labels) {
    const file = fileOf(label, await files.read(label.cluster === undefined && changed.length > 0 ? changed : all));
    if ("reason" in file) {
      refused.push(file.reason);
      continue;
    }
    const found = byFile.get(file.file) ?? { file, labels: [] };
    found.labels.push(label);
    byFile.set(file.file, found);
  }
  const edited = [...byFile.values()].map(({ file, labels }) => editFile(file, labels));
  return {
    files: edited.filter((each) => "text" in each),
    refused: [...refused, ...edited.flatMap((each) => ("reason" in each ? [each.reason] : []))],
  };
}

function editFile(file: ClusterFile, labels: readonly InstanceLabel[]): LabelledFile | { readonly reason: string } {
  let { text } = file;
  const done: string[] = [];
  for (const { list, operation } of edits) {
    const asked = labels.filter((label) => label.list === list && label.operation === operation);
    if (asked.length === 0) continue;
    const targets = asked.flatMap((label) => label.targets);
    const outcome = operations[operation](text, file.file, targets, list);
    if ("refused" in outcome) return notFollowed(asked, outcome.refused);
    text = outcome.text;
    const instances = outcome.instances.map(({ name, zone }) => `${name} in ${zone}`).join(", ");
    done.push(`${operation === "add" ? "Add" : "Remove"} ${instances}.`);
  }
  return { file, text, done: done.join(" ") };
}

const operations = {
  add: (text, file, zones, list) => addInstances(text, file, { zones }, list),
  remove: removeInstances,
} satisfies Record<
  InstanceLabel["operation"],
  (text: string, file: string, targets: readonly string[], list: InstanceLabel["list"]) => EditOutcome
>;

/** In the order in which a file is edited. */
const edits = (["replica", "etcd"] as const).flatMap((list) =>
  (["add", "remove"] as const).map((operation) => ({ list, operation })),
);

function notFollowed(
  labels: readonly InstanceLabel[],
  diagnostics: Parameters<typeof annotate>[0],
): { readonly reason: string } {
  annotate(diagnostics);
  const names = labels.map(({ name }) => inlineCode(name)).join(" and ");
  const [subject, verb] = labels.length === 1 ? ["The label", "cannot"] : ["The labels", "together cannot"];
  const two = diagnostics.some(({ code }) => code === "Q041" || code === "Q097")
    ? `\n\nLabels that are added together count as one edit, and so do the parts of one label: \`${labels[0]?.list}/add:ZONE+ZONE\`.`
    : "";
  return { reason: `${subject} ${names} ${verb} be applied:\n\n${renderMarkdownDiagnostics(diagnostics)}${two}` };
}

/** The file that a label is about: the one of its cluster, or the only one there is. */
function fileOf(label: InstanceLabel, read: readonly ClusterFile[]): ClusterFile | { readonly reason: string } {
  const found = label.cluster === undefined ? read : read.filter(({ spec }) => spec?.name === label.cluster);
  const [only, ...others] = found;
  if (only !== undefined && others.length === 0) {
    if (!isBad(only)) return only;
    return {
      reason: `The file has errors. Correct them first:\n\n${renderMarkdownDiagnostics(diagnosticsOf([only]))}`,
    };
  }
  const bare = label.cluster === undefined ? label.name : label.name.slice(label.cluster.length + 1);
  const names = read.flatMap(({ spec }) => (spec === undefined ? [] : [inlineCode(`${spec.name}/${bare}`)]));
  const which =
    names.length === 0
      ? "There is no valid cluster file."
      : `Write one of ${[...new Set(names)].slice(0, 10).join(", ")}.`;
  return { reason: `The label ${inlineCode(label.name)} does not name the cluster. ${which}` };
}
