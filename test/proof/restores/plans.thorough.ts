import { expect, test } from "@jest/globals";
import type { Step } from "../../../src/plan/step.ts";
import { random } from "../../kit/random.ts";
import { seedOf } from "../../kit/seed.ts";
import { cases, type RestoreCase } from "./cases.ts";
import { judge, judgeAll } from "./judge.ts";

test("C4, C5, R17, R21: after random disasters, each plan takes the right data and keeps the rules", () => {
  const seed = seedOf(process.env["QUORATE_SEED"]);
  process.stdout.write(`again with QUORATE_SEED=${seed}\n`);
  const { counts, flaws } = judgeAll(cases(random(seed), 0.03));
  expect(flaws.slice(0, 10)).toEqual([]);
  expect(counts.plans).toBeGreaterThan(0);
});

function caseWith(text: string): RestoreCase {
  for (const each of cases()) if (each.title.includes(text)) return each;
  throw new Error(`no case has ${text}`);
}

const ungated = (kind: string) => (steps: readonly Step[]) =>
  steps.map((step) => (step.kind === kind ? { ...step, gates: [] } : step));

test.each<[string, (steps: readonly Step[]) => readonly Step[], RegExp]>([
  ["a needless refusal", () => [], /a refusal, not life-c/],
  ["old disks that go without a proof", ungated("accept-restore"), /R21: old data/],
  ["members that are not compared", ungated("finish-restore"), /R17/],
  ["new members that join without gates", ungated("add-replica"), /R2: nothing proves/],
  ["a missing last step", (steps) => steps.slice(0, -1), /R11/],
])("the oracle notices %s", (_, spoil, flaw) => {
  const question = caseWith('["behind","ahead","lost"],"request":{"kind":"recover","from":"life-c"');
  const { steps } = question.cluster.plan(question.observed, question.request, question.evidence);
  expect(judge(question, { steps })).toEqual([]);
  expect(judge(question, { steps: spoil(steps) })).toContainEqual(expect.stringMatching(flaw));
});
