import { describe, expect, test } from "@jest/globals";
import fc from "fast-check";
import { planChange } from "../../src/change/plan-change.ts";
import { synth } from "../../src/constructs/synth.ts";
import { observe } from "../../src/topology/observe.ts";
import { observeBegun } from "../../src/topology/observe-begun.ts";
import { applied } from "../kit/cluster/applied.ts";
import { settings } from "../kit/cluster/cluster-fixture.ts";
import { apart } from "../kit/cluster/external-etcd-fixture.ts";
import { accepting, ends, errorsOf, final, judgeAtRandom, judgeChanges } from "../kit/cluster/external-etcd-plans.ts";
import { byAddress, precedesGrants, tear } from "../kit/cluster/tear.ts";
import { random } from "../kit/random.ts";
import { seedOf } from "../kit/seed.ts";
import { someCases } from "../proof/two-fleets/cases.ts";
import { judge } from "../proof/two-fleets/judge.ts";

const seed = seedOf(process.env["QUORATE_SEED"]);
process.stdout.write(`QUORATE_SEED=${seed}\n`);

describe("B1: etcd on nodes of its own", () => {
  test("every change keeps the safety rules, arrives, and can be gone on with after any step", () => {
    const starts = [null, ...ends.filter((_, index) => index % 13 === 0)];
    const { flaws, count } = judgeChanges(starts, ends);
    expect(flaws.slice(0, 10)).toEqual([]);
    expect(count).toBeGreaterThan(5000);
  });

  test("beside those who are not healthy, a change keeps them too, or is refused because there is no safe way", () => {
    const { flaws, counts } = judge(someCases(0.01, random(seed)));
    expect(flaws.slice(0, 10)).toEqual([]);
    expect(Math.min(counts.plans, counts.refusals)).toBeGreaterThan(500);
  });

  test("whatever changes at once, moves under its name or is not healthy, no rule is broken (R1 to R5, R12)", () => {
    expect(judgeAtRandom(random(seed), 1500).slice(0, 10)).toEqual([]);
  });

  test("a step that was torn apart at any resource is gone on with, and arrives at the same end (R11)", () => {
    const change = fc.record({
      from: fc.option(fc.constantFrom(...ends), { freq: 2 }),
      to: fc.constantFrom(...ends),
      step: fc.nat(),
      stage: fc.nat(3),
      through: fc.infiniteStream(fc.boolean()),
    });
    fc.assert(
      fc.property(change, ({ from, to, step, stage, through }) => {
        const target = apart(...to);
        const { steps } = planChange(from && apart(...from), target, accepting);
        const torn = steps[step % Math.max(1, steps.length)];
        if (torn === undefined || torn.after === null) return;
        const before = byAddress(applied(synth(settings, torn.before)));
        const after = byAddress(applied(synth(settings, torn.after)));
        const left = tear(before, after, stage, () => through.next().value);
        const observation = observe(left);
        if (observation.kind === "lost" && precedesGrants(before, left)) return;
        expect(["cluster", "none"]).toContain(observation.kind);
        const observed = observation.kind === "cluster" ? observation.topology : observeBegun(left, target);
        const plan = planChange(observed, target, accepting);
        expect(errorsOf(plan)).toEqual([]);
        const arrived = plan.steps.at(-1)?.after ?? observed;
        expect(arrived && final(arrived)).toEqual(final(target));
      }),
      { numRuns: 200 },
    );
  });
});
