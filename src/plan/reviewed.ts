import { instanceNames } from "../topology/fleet.ts";
import { changeDigest, digest } from "./digest.ts";
import type { DetailedStep, Plan } from "./plan.ts";
import type { Action, ResourceChange } from "./resource-change.ts";
import { traits } from "./step.ts";

/** A step as it was recorded when its plan was reviewed. */
export interface RecordedStep {
  /** The digest of the plan from here on. */
  readonly digest: string;
  readonly title: string;
  /** The digest of each change of a resource. */
  readonly changes: readonly string[];
}

/** What was reviewed of a cluster's plan. */
export interface Reviewed {
  readonly digest: string;
  /** In their order. The steps from any one of them on are reviewed, too: an apply that was torn goes on from there. */
  readonly steps: readonly RecordedStep[];
  /** The digest of the plan without steps: its cluster, state and provider. Without it, no part of a last step is reviewed. */
  readonly stack?: string | undefined;
  /** The release of Quorate that recorded the review; null if the record is too old to say. Absent without a record. */
  readonly release?: string | null;
}

/** A plan's steps for the record of its review. */
export function recordedSteps(plan: Plan): RecordedStep[] {
  return plan.steps.map(({ title, changes }, at) => ({
    digest: digest(plan, plan.steps.slice(at)),
    title,
    changes: changes.map(changeDigest),
  }));
}

/**
 * Whether a plan is the reviewed one, or what a torn apply of it has left to do (D4): the steps from one of them on, whole
 * or, of the first one, what is left of it. Before them, what a torn step has left of a replica that is not there may be
 * cleared away, if the reviewed plan creates or deletes all of that.
 */
export function isReviewed(plan: Plan, reviewed: Reviewed): boolean {
  if (plan.digest === reviewed.digest) return true;
  const begin = plan.steps.findIndex((step) => !clearsAway(step) || !isOwn(step, reviewed));
  return [0, begin].some((at) => at >= 0 && isTail(plan, plan.steps.slice(at), reviewed));
}

/** What differs between what was reviewed and what would happen now, as lines of a diff. */
export function reviewDifference(plan: Plan, reviewed: Reviewed | undefined): string[] {
  const now = plan.steps.map(({ title }) => title);
  const then = reviewed?.steps.map(({ title }) => title) ?? [];
  const gone = then.filter((title) => !now.includes(title)).map((title) => `- ${title}`);
  const lines = now.map((title) => (then.includes(title) ? `  ${title}` : `+ ${title}`));
  const isVisible = gone.length > 0 || lines.some((line) => line.startsWith("+"));
  return isVisible ? [...gone, ...lines] : [...lines, belowTheTitles];
}

const belowTheTitles =
  "! The steps have the same titles. The difference is in their changes, the project, the state's location or the provider version.";

function isTail(plan: Plan, steps: readonly DetailedStep[], reviewed: Reviewed): boolean {
  const [first, ...rest] = steps;
  if (first === undefined) return false;
  const whole = digest(plan, steps);
  if (reviewed.steps.some((step) => step.digest === whole)) return true;
  const left = digest(plan, rest);
  return reviewed.steps.some((step, at) => {
    const next = reviewed.steps[at + 1]?.digest ?? reviewed.stack;
    return next === left && first.changes.every((change) => isPartOf(change, step));
  });
}

/** Whether a step makes this change or, where it was torn apart within one resource, what is left of it. */
function isPartOf(change: ResourceChange, { changes }: RecordedStep): boolean {
  const origins: Readonly<Record<string, readonly Action[]>> = { update: ["create"], create: ["delete", "create"] };
  const [action = ""] = change.actions;
  const before = change.actions.length === 1 ? origins[action] : undefined;
  const candidates = before === undefined ? [change] : [change, { ...change, actions: before }];
  return candidates.some((each) => changes.includes(changeDigest(each)));
}

/** Whether a recorded step creates or deletes each resource that this step deletes, and nothing else changes. */
function isOwn({ changes }: DetailedStep, { steps }: Reviewed): boolean {
  const recorded = steps.flatMap((step) => step.changes);
  return changes.every((change) => {
    if (change.actions.join() !== "delete") return false;
    const created = changeDigest({ ...change, actions: ["create"], after: change.before });
    return [created, changeDigest(change)].some((each) => recorded.includes(each));
  });
}

/**
 * Whether a step only deletes what is left of a replica that has no instance and no member. Terraform's state had nothing
 * of it when the plan was reviewed, or the plan would have begun with this step: an apply has left it since.
 */
function clearsAway(step: DetailedStep): boolean {
  const { subject, before } = step;
  return (
    traits(step).deletes === true &&
    before !== null &&
    !instanceNames(before).includes(subject) &&
    !before.members.includes(subject)
  );
}
