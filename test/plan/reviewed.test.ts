import { describe, expect, test } from "@jest/globals";
import { planChange } from "../../src/change/plan-change.ts";
import { changeDigest, digest } from "../../src/plan/digest.ts";
import type { DetailedStep, Plan } from "../../src/plan/plan.ts";
import type { Action, ResourceChange } from "../../src/plan/resource-change.ts";
import { isReviewed, recordedSteps } from "../../src/plan/reviewed.ts";
import type { Topology } from "../../src/topology/topology.ts";
import { atRest, stack } from "../kit/cluster/cluster-fixture.ts";

const change = (name: string, ...actions: Action[]): ResourceChange => ({
  address: `google_compute_instance.${name}`,
  actions,
  before: null,
  after: { name },
  afterUnknown: {},
});

/** A plan of these steps, with the digest that they have. */
function planOf(steps: readonly DetailedStep[], cluster = "prod"): Plan {
  return {
    cluster,
    stack,
    digest: digest({ cluster, stack }, steps),
    basis: "verified",
    summary: { steps: steps.length, add: 0, change: 0, destroy: 0 },
    steps,
    verdict: null,
    from: null,
    to: null,
    diagnostics: [],
  };
}

/** What step `at` changes: it creates an instance, updates another one and replaces a third. */
const changesOf = (at: number) => [
  change(`new-${at}`, "create"),
  change(`old-${at}`, "update"),
  change(`other-${at}`, "delete", "create"),
];
const recorded = (plan: Plan) => ({ digest: plan.digest, steps: recordedSteps(plan), stack: digest(plan, []) });

/** The plan from one to three, its steps, and the record of its review. */
function review() {
  const planned = planChange(atRest("b"), atRest("b c d")).steps;
  const steps: readonly DetailedStep[] = planned.map((step, at) => ({ ...step, changes: changesOf(at) }));
  const [first, second, third, last] = steps as [DetailedStep, DetailedStep, DetailedStep, DetailedStep];
  const whole = planOf(steps);
  /** The plan with its first step torn: of that, these changes are left. */
  const left = (changes: readonly ResourceChange[], rest = steps.slice(1)) => planOf([{ ...first, changes }, ...rest]);
  return { steps, first, second, third, last, whole, reviewed: recorded(whole), left };
}

describe("the record of a review (D4)", () => {
  test("has of each step its title, the digest from there on, and those of its changes", () => {
    const { steps, whole, reviewed } = review();
    expect(reviewed.steps).toEqual(
      steps.map(({ title, changes }, at) => ({
        title,
        digest: digest(whole, steps.slice(at)),
        changes: changes.map(changeDigest),
      })),
    );
    expect(reviewed.steps[0]?.digest).toBe(whole.digest);
  });
});

describe("what may be applied (D4, R11)", () => {
  test("the plan whose digest somebody gave, without any record", () => {
    const { steps, whole } = review();
    expect(isReviewed(whole, { digest: whole.digest, steps: [] })).toBe(true);
    expect(isReviewed(planOf(steps.slice(1)), { digest: whole.digest, steps: [] })).toBe(false);
  });

  test("no plan of another cluster, though its steps are the same", () => {
    const { steps, reviewed, left } = review();
    expect(isReviewed(planOf(steps.slice(1), "test"), reviewed)).toBe(false);
    expect(isReviewed({ ...left([]), cluster: "test" }, reviewed)).toBe(false);
  });

  test("the plan without steps, where that was reviewed", () => {
    expect(isReviewed(planOf([]), { digest: planOf([]).digest, steps: [] })).toBe(true);
  });

  test.each<[string, readonly ResourceChange[]]>([
    ["one of its changes", [change("new-0", "create")]],
    ["a replacement", [change("other-0", "delete", "create")]],
    ["all of them", changesOf(0)],
    ["an update of what it has created", [change("new-0", "update")]],
    ["a creation of what it has deleted in order to replace it", [change("other-0", "create")]],
  ])("a step of which %s is left, with what comes after it", (_, changes) => {
    const { third, last, reviewed, left } = review();
    expect(isReviewed(left(changes), reviewed)).toBe(true);
    expect(isReviewed(left(changes, []), reviewed)).toBe(false);
    expect(isReviewed(left(changes, [third, last]), reviewed)).toBe(false);
  });

  test("a step of which nothing is left, because it changes nothing", () => {
    const { second, third, last, reviewed, left } = review();
    expect(isReviewed(left([]), reviewed)).toBe(true);
    expect(isReviewed(left([], [third, last]), reviewed)).toBe(true);
    expect(isReviewed(left([], [second, last]), reviewed)).toBe(false);
  });

  test.each<[string, readonly ResourceChange[]]>([
    ["another resource", [change("another", "create")]],
    ["another value", [{ ...change("new-0", "create"), after: { name: "new-0", size: 2 } }]],
    ["one that it does, and another", [change("new-0", "create"), change("another", "create")]],
    ["a creation where it updates", [change("old-0", "create")]],
    ["a deletion where it creates", [change("new-0", "delete")]],
    ["a deletion where it replaces", [change("other-0", "delete")]],
    ["a replacement where it creates", [change("new-0", "delete", "create")]],
    ["a replacement where it updates", [change("old-0", "delete", "create")]],
    ["an update of what it replaces", [change("other-0", "update")]],
    ["no action at all", [{ ...change("new-0"), actions: [] }]],
    ["a change of the step after it", [change("new-1", "create")]],
  ])("no step that changes %s", (_, changes) => {
    const { reviewed, left } = review();
    expect(isReviewed(left(changes), reviewed)).toBe(false);
  });

  test("no last step of which something is left that another step does", () => {
    const { last, reviewed } = review();
    const rest = (changes: readonly ResourceChange[]) => planOf([{ ...last, changes }]);
    expect(isReviewed(rest([change("old-3", "update")]), reviewed)).toBe(true);
    expect(isReviewed(rest([change("old-2", "update")]), reviewed)).toBe(false);
  });

  const elsewhere: readonly [string, Partial<Plan>][] = [
    ["of another cluster", { cluster: "test" }],
    ["of another project", { stack: { ...stack, project: "acme-test" } }],
    ["with another state", { stack: { ...stack, backend: { kind: "gcs", bucket: "another" } } }],
    ["by another provider", { stack: { ...stack, googleProviderVersion: "6.49.0" } }],
  ];
  test.each(elsewhere)("no last step %s, neither whole nor in part", (_, part) => {
    const { last, reviewed } = review();
    for (const changes of [last.changes, last.changes.slice(1)]) {
      const plan = { ...planOf([{ ...last, changes }]), ...part };
      expect(isReviewed({ ...plan, digest: digest(plan, plan.steps) }, reviewed)).toBe(false);
    }
  });

  test("no steps in another order, and none that leave one out", () => {
    const { first, second, third, last, reviewed } = review();
    expect(isReviewed(planOf([second, first, third, last]), reviewed)).toBe(false);
    expect(isReviewed(planOf([first, third, last]), reviewed)).toBe(false);
    expect(isReviewed(planOf([second, third]), reviewed)).toBe(false);
  });
});

describe("what a torn step has left of a replica that is not there (R9, R11)", () => {
  const clearing = (): DetailedStep => ({
    ...review().first,
    kind: "delete-replica",
    subject: "prod-d",
    title: "clear",
    before: atRest("b c"),
    changes: [deletion("new-0")],
  });
  const deletion = (name: string): ResourceChange => ({ ...change(name, "delete"), before: { name }, after: null });

  test("may be cleared away before a reviewed step of which nothing is left", () => {
    const { steps, first, reviewed } = review();
    expect(isReviewed(planOf([clearing(), { ...first, changes: [] }, ...steps.slice(1)]), reviewed)).toBe(true);
  });

  test("may not be cleared away in the middle of them, nor before others", () => {
    const { steps, first, second, reviewed } = review();
    expect(isReviewed(planOf([first, clearing(), ...steps.slice(1)]), reviewed)).toBe(false);
    expect(isReviewed(planOf([clearing(), second, first]), reviewed)).toBe(false);
    expect(isReviewed(planOf([clearing()]), reviewed)).toBe(false);
  });

  test("is not cleared away for its own sake: where nothing else is left to do, it has to be reviewed", () => {
    const { first } = review();
    const other: DetailedStep = { ...clearing(), subject: "prod-f", changes: [change("other", "delete")] };
    const ending = planOf([first, other]);
    const record = recorded(ending);
    expect(isReviewed(planOf([other]), record)).toBe(true);
    expect(isReviewed(planOf([clearing(), other]), record)).toBe(false);
  });

  test.each<[string, (rest: Topology) => Partial<DetailedStep>]>([
    ["deletes a replica that has an instance", ({ members }) => ({ before: { ...atRest("b c d"), members } })],
    ["deletes a member's", (rest) => ({ before: { ...rest, members: [...rest.members, "prod-d"] } })],
    ["deletes what the review does not create, whatever its titles say", () => ({ changes: [deletion("replica")] })],
    ["deletes more than the review creates", () => ({ changes: [deletion("new-0"), deletion("another")] })],
    [
      "deletes something else of that name",
      () => ({ changes: [{ ...deletion("new-0"), before: { name: "new-0", size: 2 } }] }),
    ],
    ["changes something, too", () => ({ changes: [deletion("new-0"), change("old-0", "update")] })],
    ["does something else", () => ({ kind: "drain-backend" })],
    ["begins with no cluster", () => ({ before: null })],
  ])("is not what a step clears that %s", (_, part) => {
    const { steps, reviewed } = review();
    expect(isReviewed(planOf([{ ...clearing(), ...part(atRest("b c")) }, ...steps]), reviewed)).toBe(false);
  });
});
