import { setOutput } from "@actions/core";
import { type ClusterFile, diagnosticsOf, isBad, specOf } from "../../adapters/cluster-files.ts";
import { latestRelease } from "../../adapters/surroundings/latest-release.ts";
import { setVersions } from "../../cluster/edit/set-versions.ts";
import { dueUpgrade, fileVersions } from "../../cluster/releases/next-versions.ts";
import { defaultBranch } from "../../github/origin.ts";
import { branchTip } from "../../github/pull-request.ts";
import { changedAt, openPull } from "../../github/review/open-pull.ts";
import { inlineText } from "../../report/markdown/markdown-text.ts";
import { annotate, log, tell } from "../annotate.ts";
import { readBranch } from "../files/branch-files.ts";
import { summarize } from "../outputs.ts";
import type { Ending, Run } from "../run.ts";
import { planPull } from "./plan-pull.ts";

/** What a run has done about one cluster. */
interface Outcome {
  readonly text: string;
  readonly opened?: true;
  readonly failed?: true;
}

/** Opens a pull request with its plan for each cluster of the default branch whose upgrade is due. Changes no cluster. */
export async function upgrade(run: Run): Promise<Ending> {
  const base = await defaultBranch(run.github);
  const head = await branchTip(run.github, base);
  const files = await readBranch(run, head);
  annotate(diagnosticsOf(files.filter(isBad)));
  const outcomes: (Outcome & { readonly name: string })[] = [];
  for (const file of files.filter((each) => !isBad(each))) {
    const outcome = await proposeUpgrade(run, file, base, head);
    tell(`${specOf(file).name}: ${outcome.text}`);
    outcomes.push({ ...outcome, name: specOf(file).name });
  }
  const text = [
    "## Quorate upgrades\n",
    ...outcomes.map(({ name, text }) => `- ${inlineText(`${name}: ${text}`)}`),
  ].join("\n");
  await summarize(text, text.slice(0, 500_000));
  const opened = outcomes.filter(({ opened }) => opened).map(({ name }) => name);
  setOutput("changed", opened.length > 0);
  setOutput("clusters", opened);
  const failed = files.some(isBad) || outcomes.some(({ failed }) => failed);
  return { failed, result: failed ? "refused" : opened.length > 0 ? "changes" : "no-changes" };
}

async function proposeUpgrade(run: Run, file: ClusterFile, base: string, head: string): Promise<Outcome> {
  const spec = specOf(file);
  const now = Date.now();
  const isSoaked =
    spec.emulatedVersion !== undefined &&
    now - (await changedAt(run.github, head, file.file)) >= run.inputs.soakDays * 86_400_000;
  const due = await dueUpgrade(fileVersions(spec), {
    now,
    isSoaked,
    newest: (minor) => latestRelease(minor, process.env, log),
  });
  if (due === undefined) return { text: "no upgrade is due" };
  const edited = setVersions(file.text, file.file, due.versions);
  if ("refused" in edited) {
    annotate(edited.refused);
    return { text: `${due.reason}, but the file must be changed by hand first`, failed: true };
  }
  const version = due.versions.kubernetesVersion;
  const commits = version === spec.kubernetesVersion;
  const pull = await openPull(run.github, {
    base,
    head,
    branch: `quorate/${spec.project}/${spec.name}/${commits ? "commit" : "upgrade"}-${version}`,
    files: [{ path: file.file, text: edited.text }],
    headline: commits
      ? `Commit the upgrade of ${spec.name} to Kubernetes ${version}`
      : `Upgrade ${spec.name} to Kubernetes ${version}`,
    body: `${due.reason}. Merging this applies the plan below. If you close it, it is not proposed again.`,
  });
  if ("refused" in pull) {
    const remedy =
      "Give the job `contents: write` and `pull-requests: write`, and let GitHub Actions create pull requests in the repository's settings";
    return { text: `${due.reason}, but no pull request was opened: ${pull.refused}. ${remedy}`, failed: true };
  }
  // A pull request of the workflow's own token starts no workflow. An open one is planned again, because its cluster may have changed.
  if (pull.state !== "closed") await planPull(run, { number: pull.number });
  return {
    text: `${due.reason}; pull request ${pull.number} is ${pull.state}`,
    ...(pull.state === "opened" && { opened: true }),
  };
}
