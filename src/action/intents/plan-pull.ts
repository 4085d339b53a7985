import { setOutput } from "@actions/core";
import { hasErrors } from "../../cluster/diagnostic.ts";
import { clip } from "../../cluster/printable.ts";
import { release } from "../../cluster/release.ts";
import { appOf, recordPlan } from "../../github/check-run.ts";
import type { Asker } from "../../github/intent.ts";
import { isForbidden } from "../../github/permission.ts";
import { type PullRequest, readPullRequest, type SinceBase, sinceBase } from "../../github/pull-request.ts";
import { readBranchRules } from "../../github/review/branch-rules.ts";
import { isRevision, type Revision } from "../../github/revision.ts";
import { markerLine, mostCharacters, postSticky } from "../../github/sticky-comment.ts";
import { digest } from "../../plan/digest.ts";
import { recordedSteps } from "../../plan/reviewed.ts";
import { headlineOf } from "../../report/phrase/risk.ts";
import { log, tell } from "../annotate.ts";
import { authorize } from "../authorize.ts";
import { CommittedFiles } from "../files/committed-files.ts";
import { compareCommits } from "../files/compare-commits.ts";
import { MergedClusters } from "../files/merged-clusters.ts";
import { Live } from "../live.ts";
import { findings, hasSteps, isRefused, type PlannedChange, type PlannedCluster } from "../planned.ts";
import { reviewGap } from "../requirements/review-gap.ts";
import type { Ending, Run } from "../run.ts";
import { runningWorkflow } from "../running-workflow.ts";
import { clusterSection } from "../shown/cluster-section.ts";
import { nextAction } from "../shown/next-action.ts";
import { type CommentContext, filesOf, nothingLeft, pullComment } from "../shown/pull-comment.ts";
import { otherHead, refuseRequest } from "./refuse-request.ts";
import { showPlanned } from "./show-planned.ts";
import { verifyChange } from "./verify-change.ts";

const marker = "quorate:plan";
const checkCharacters = 60_000;
/** GitHub refuses a check run with a longer title. */
const titleCharacters = 255;

export interface PullPlan {
  readonly number: number;
  /** The head that the event or the comment was about. Where the branch has moved since, another run plans that. */
  readonly of?: Revision | undefined;
  /** Who has asked for it in a comment. A fork's plan is verified only if they may write. */
  readonly askedBy?: Asker;
  /** What was just done, to be said above the plan. */
  readonly notice?: string;
}

/** Plans what merging a pull request would do, and shows it where its reviewers look. */
export async function planPull(run: Run, { number, of, askedBy, notice }: PullPlan): Promise<Ending> {
  if (askedBy !== undefined && !(await authorize(run, number, askedBy))) return { failed: false, result: "ignored" };
  const pull = await readPullRequest(run.github, number);
  if (of !== undefined && !isRevision(pull.head.sha, of)) {
    if (askedBy !== undefined) return refuseRequest(run, number, otherHead(pull, of));
    tell("The branch has new commits since this run started; another run plans them");
    return { failed: false, result: "ignored" };
  }
  const preview = await previewPull(run, pull);
  const verified = run.inputs.verify && (!pull.isFork || askedBy !== undefined);
  const live = new Live(process.env, run);
  const verification = { live, merged: new MergedClusters(run), signal: run.signal };
  return show(run, pull, verified ? await verifyChange(preview, verification) : preview, notice);
}

/** Each file costs a call of those that the repository has in an hour, and whoever has a fork may push to it all day. */
const mostFiles = { fork: 50, branch: 200 };

/** The plan from the files alone, from where the base branch is now to what the pull request makes of it. */
export async function previewPull(run: Run, pull: PullRequest, since?: SinceBase): Promise<PlannedChange> {
  const { github, inputs } = run;
  const files = new CommittedFiles(github, inputs.files);
  const { tip, mergeBase } = since ?? (await sinceBase(github, pull));
  const most = pull.isFork ? mostFiles.fork : mostFiles.branch;
  return compareCommits(files, { base: tip, head: pull.head.sha, mergeBase, most });
}

async function show(run: Run, pull: PullRequest, change: PlannedChange, notice?: string): Promise<Ending> {
  const context: CommentContext = {
    head: pull.head.sha,
    repositoryUrl: run.repositoryUrl,
    runUrl: run.url,
    next: await nextOf(run, pull, change),
    reviewGap: await gapOf(run, pull, change),
    ...(notice === undefined ? {} : { notice }),
  };
  const body = pullComment(change, context, mostCharacters - markerLine(marker).length - 1);
  const ending = await showPlanned(change, context);
  await record(run, pull, change);
  if (run.inputs.comment) await comment(run, pull, change, body, context);
  return ending;
}

/** Present only if there is something to apply: to know what a merge starts costs a call. */
async function nextOf(run: Run, { head, base }: PullRequest, change: PlannedChange): Promise<string> {
  if (!change.clusters.some(hasSteps)) return "";
  const workflow = await runningWorkflow(run, base.branch, process.env);
  const { verify: verifies, applyBeforeMerge } = run.inputs;
  return nextAction(change, { head: head.sha, baseBranch: base.branch, workflow, verifies, applyBeforeMerge });
}

/** Present only if the plan will be a record of review. */
async function gapOf({ github }: Run, { base }: PullRequest, { clusters }: PlannedChange): Promise<string | undefined> {
  const isRecord = clusters.some((each) => hasSteps(each) && isVerified(each));
  return isRecord ? reviewGap(await readBranchRules(github, base.branch), base.branch) : undefined;
}

function isVerified({ outcome }: PlannedCluster): boolean {
  return "plan" in outcome && outcome.plan.basis === "verified";
}

/** Records the verified plans on the head commit; what is applied later is compared with that. */
async function record(
  { github, inputs, attemptUrl, repositoryUrl }: Run,
  { head }: PullRequest,
  { clusters }: PlannedChange,
): Promise<void> {
  try {
    for (const cluster of clusters) {
      const { spec, outcome } = cluster;
      if (!("plan" in outcome) || outcome.plan.basis !== "verified") continue;
      const { plan } = outcome;
      const app = await recordPlan(github, {
        head: head.sha,
        cluster: `${spec.project}/${spec.name}`,
        digest: hasErrors(plan.diagnostics) ? undefined : plan.digest,
        steps: recordedSteps(plan),
        stack: digest(plan, []),
        release,
        title: clip(headlineOf(plan), titleCharacters),
        summary: clusterSection(cluster, checkCharacters, filesOf({ repositoryUrl, head: head.sha })),
        url: attemptUrl,
      });
      if (app !== undefined && app !== appOf(inputs.commentAuthor)) {
        tell(
          `Apply will ignore this recorded plan, because ${app} wrote it. Set the input comment-author to ${app}[bot] in every job`,
        );
      }
    }
  } catch (error) {
    if (!isForbidden(error)) throw error;
    tell("The token has no permission to write check runs, so this plan is not recorded. Give the job `checks: write`");
  }
}

async function comment(
  { github, inputs }: Run,
  { number, head, base }: PullRequest,
  change: PlannedChange,
  body: string,
  context: CommentContext,
): Promise<void> {
  const worthy = change.clusters.some(hasSteps) || findings(change).length > 0 || isRefused(change);
  const posted = await postSticky(github, {
    number,
    marker,
    author: inputs.commentAuthor,
    body: worthy || context.notice !== undefined ? body : nothingLeft(head.sha, base.branch),
    create: worthy || context.notice !== undefined,
  });
  if (posted === "read-only")
    tell("The token has no permission to write comments, as usual for pull requests from forks; see the summary");
  else if (typeof posted === "object") {
    setOutput("comment-url", posted.url);
    log(`Comment: ${posted.url}`);
  }
}
