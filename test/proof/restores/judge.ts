import { isDeepStrictEqual } from "node:util";
import type { ChangePlan, Step } from "../../../src/plan/step.ts";
import { shapeOf } from "../../change/restore/restore-fixture.ts";
import { brokenRestoreRules } from "../../change/restore/restore-rules.ts";
import { CloudModel } from "../exhaustive/cloud-model.ts";
import { majority } from "../exhaustive/etcd-model.ts";
import { settle, takeStep } from "../exhaustive/judge/judge-step.ts";
import { World } from "../exhaustive/world.ts";
import type { Fate, RestoreCase } from "./cases.ts";

/** Plans each case, and returns the counts with all that is wrong. */
export function judgeAll(questions: Iterable<RestoreCase>) {
  const counts = { plans: 0, steps: 0, refusals: 0 };
  const flaws: string[] = [];
  for (const question of questions) {
    const plan = question.cluster.plan(question.observed, question.request, question.evidence);
    counts[plan.steps.length > 0 ? "plans" : "refusals"]++;
    counts.steps += plan.steps.length;
    flaws.push(...judge(question, plan).map((flaw) => `${flaw}: ${question.title}`));
  }
  return { counts, flaws };
}

/** Returns what is wrong with the planner's answer. */
export function judge(question: RestoreCase, { steps }: Pick<ChangePlan, "steps">): string[] {
  const source = steps[0]?.after?.restore?.source;
  const chosen = source?.kind === "member" ? source.name : (source?.kind ?? "a refusal");
  const right = rightSource(question) ?? "a refusal";
  if (chosen !== right) return [`the answer is ${chosen}, not ${right}`];
  if (source === undefined) return [];
  const ends = isDeepStrictEqual(shapeOf(steps.at(-1)?.after), shapeOf(question.cluster.desired));
  return [
    ...brokenRestoreRules(steps),
    ...(question.cluster.desired.etcdNodes?.length ? [] : carryOut(question, steps, chosen)),
    ...resume(question, steps),
    ...(ends ? [] : ["it does not end as the file says"]),
  ];
}

/** Returns the member whose data must be taken, or "backup"; undefined if the request must be refused. */
function rightSource({ members, request, evidence: { backup } }: RestoreCase): string | undefined {
  if (request.kind === "restore") return "backup";
  const having = (...fates: Fate[]) => members.filter(({ fate }) => fates.includes(fate));
  const areQuorum = (...fates: Fate[]) => having(...fates).length >= majority(members.length);
  const disks = members.filter(({ fate }) => fate !== "lost").map(({ name }) => name);
  if (request.from !== undefined) {
    const canStart = having("stopped").length > 0 && areQuorum("ahead", "behind", "stopped");
    return !canStart && disks.includes(request.from) ? request.from : undefined;
  }
  if (areQuorum("ahead", "behind", "silent", "stopped")) return undefined;
  const [newest] = having("ahead", "behind").sort((a, b) => (b.revision ?? 0) - (a.revision ?? 0));
  if (newest !== undefined) return backup && newest.fate === "behind" ? "backup" : newest.name;
  if (disks.length === 0) return backup && "backup";
  return disks.length === 1 && !backup ? disks[0] : undefined;
}

/** Runs a plan of stacked etcd in the models: in GCE's alone until the restored data is accepted, then under all the usual rules. */
function carryOut({ observed }: RestoreCase, steps: readonly Step[], source: string): string[] {
  const accepted = steps.findIndex(({ after }) => after?.restore?.stage === "growing") + 1;
  const cloud = CloudModel.of(observed);
  const seed = steps[0]?.after?.restore?.seed;
  // R21 suspends R9: the seed may take an old disk.
  const refused = steps
    .slice(0, accepted)
    .flatMap(({ before, after }) => cloud.apply(before, after))
    .filter((refusal) => refusal !== `a disk of ${seed} exists already`);
  if (source !== "backup" && !cloud.instances.has(source)) refused.push(`no instance has the disk of ${source}`);
  const world = World.of(steps[accepted]?.before ?? null, {});
  const licence = { acceptOutage: false, deleteCluster: false };
  const violations = steps
    .slice(accepted)
    .flatMap((step) => [...takeStep(step, world, licence), ...settle(step, world)]);
  return [...refused, ...violations.map(({ rule, step, says }) => `${rule}: ${says} (step ${step})`)];
}

/** R11: after every step, a plain apply plans the rest. */
function resume({ cluster }: RestoreCase, steps: readonly Step[]): string[] {
  const story = (some: readonly Step[]) => some.map(({ kind, subject }) => `${kind} ${subject}`).join();
  return steps
    .filter(({ after }, at) => story(cluster.plan(after).steps) !== story(steps.slice(at + 1)))
    .map(({ id }) => `R11: an apply after step ${id} plans something else`);
}
