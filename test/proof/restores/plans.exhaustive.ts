import { expect, test } from "@jest/globals";
import { cases } from "./cases.ts";
import { judgeAll } from "./judge.ts";

test("C4, C5, R17, R21: after every disaster, each plan takes the right data and keeps the rules, and each refusal is needed", () => {
  const { counts, flaws } = judgeAll(cases());
  process.stdout.write(`${counts.plans} plans with ${counts.steps} steps, ${counts.refusals} refusals\n`);
  expect(flaws.slice(0, 10)).toEqual([]);
}, 3_600_000);
