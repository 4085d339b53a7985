import { defaultBranch } from "../../github/origin.ts";
import type { PullRequest, SinceBase } from "../../github/pull-request.ts";
import { readBranchRules } from "../../github/review/branch-rules.ts";
import { readRequiredChecks } from "../../github/review/checks.ts";
import { readReviews } from "../../github/review/reviews.ts";
import { inlineCode } from "../../report/markdown/markdown-text.ts";
import { CommittedFiles } from "../files/committed-files.ts";
import type { Run } from "../run.ts";
import { missingApproval } from "./missing-approval.ts";
import { missingChecks } from "./missing-checks.ts";
import type { Requirement } from "./requirement.ts";

/** An apply that somebody asks for before the merge. */
export interface AskedApply {
  readonly run: Run;
  readonly pull: PullRequest;
  readonly askers: readonly string[];
  readonly since: SinceBase;
}

const conditions = {
  approved: async ({ run, pull, askers }) => {
    const { head, author, base } = pull;
    const about = { head: head.sha, author, askers, baseBranch: base.branch };
    return missingApproval(await readReviews(run.github, pull.number), about);
  },
  checks: async ({ run, pull }) => {
    const { head, base, number } = pull;
    const [reported, rules] = await Promise.all([
      readRequiredChecks(run.github, { number, commit: head.sha }),
      readBranchRules(run.github, base.branch),
    ]);
    if (reported === undefined) return [unreadable];
    return missingChecks(reported, { expected: rules?.checks, runUrl: run.url });
  },
  "up-to-date": async ({ run, pull, since }) => {
    const files = new CommittedFiles(run.github, run.inputs.files);
    const commits = [pull.head.sha, since.tip, since.mergeBase];
    const [head, tip, old] = await Promise.all(commits.map(async (commit) => (await files.list(commit)).clusters));
    const paths = [...new Set([...(head?.keys() ?? []), ...(old?.keys() ?? [])])];
    const [ours, theirs, before] = [head, tip, old].map((each) => (path: string) => each?.get(path)?.sha);
    const moved = paths.filter(
      (path) => ours?.(path) !== before?.(path) && theirs?.(path) !== before?.(path) && theirs?.(path) !== ours?.(path),
    );
    const branch = inlineCode(pull.base.branch);
    return moved.map(
      (path) => `${branch} has a newer version of ${inlineCode(path)}. Merge ${branch} into this branch.`,
    );
  },
  "default-branch": async ({ run, pull }) => {
    const branch = await defaultBranch(run.github);
    if (pull.base.branch === branch) return [];
    const [is, should] = [pull.base.branch, branch].map(inlineCode);
    return [`This would be merged into ${is}, not into the default branch. Change the base to ${should}.`];
  },
} satisfies Record<Requirement, (asked: AskedApply) => Promise<readonly string[]>>;

const unreadable =
  "The token may not read the checks. Give the job `checks: read` and `statuses: read`, or leave `checks` out of the input `apply-requirements`.";

/** Everything that is missing before a pull request may be applied, each with what to do, as Markdown. */
export async function missingFor(asked: AskedApply): Promise<string[]> {
  const { applyRequirements } = asked.run.inputs;
  return (await Promise.all(applyRequirements.map((each) => conditions[each](asked)))).flat();
}
