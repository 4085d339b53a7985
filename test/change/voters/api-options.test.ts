import { describe, expect, test } from "@jest/globals";
import { planChange } from "../../../src/change/plan-change.ts";
import type { ChangePlan } from "../../../src/plan/step.ts";
import { apiReady } from "../../../src/probe/checks/api-ready.ts";
import { missingOptions } from "../../../src/probe/missing-options.ts";
import { detailPlan } from "../../../src/propose/detail-plan.ts";
import { headlineOf, planRisks } from "../../../src/report/phrase/risk.ts";
import { optionsMark } from "../../../src/topology/api-server.ts";
import { statusReport } from "../../../src/topology/status-report.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { having, staff } from "../../kit/cluster/api-server-fixture.ts";
import { atRest, settings } from "../../kit/cluster/cluster-fixture.ts";
import { apart } from "../../kit/cluster/external-etcd-fixture.ts";

const [wrong, other] = [{ extraArgs: { v: "x" } }, { extraArgs: { v: "y" } }];
const story = ({ steps }: ChangePlan) => steps.map(({ kind, subject }) => `${kind} ${subject}`);
const roll = (name: string) => ["drain-backend", "update-replica", "attach-backend"].map((kind) => `${kind} ${name}`);
const down = { "prod-b": "unhealthy" } as const;
const waits = { when: "before", check: "api-ready", subject: "prod-b" };

describe.each([
  ["three voters", atRest("b c d")],
  ["five voters", atRest("b c d e@b f@c")],
  ["replicas beside etcd nodes", apart("b c d", "b c d")],
])("C13, R12: other options for %s", (_, from) => {
  const to = having(from, wrong);
  const plan = planChange(from, to);
  const failed = plan.steps[1]?.after ?? null;

  test("go to one drained replica at a time, from wherever a run has stopped (R11)", () => {
    expect(story(plan)).toEqual(from.replicas.flatMap(({ name }) => roll(name)));
    for (const { id, after } of plan.steps) expect(story(planChange(after, to))).toEqual(story(plan).slice(id));
  });

  test("reach no second replica while the first is not ready, whether or not it is drained", () => {
    for (const state of [failed, having(from, wrong, "prod-b")]) {
      const { steps, diagnostics } = planChange(state, to, undefined, down);
      // Of three voters, no second one can be spared.
      if (steps.length === 0)
        expect(diagnostics).toMatchObject([{ code: "Q053", remedy: expect.stringContaining("revert") }]);
      else expect(steps.find(({ kind }) => kind === "update-replica")?.gates).toContainEqual(waits);
    }
  });

  test("are taken back, or corrected, first where they have failed", () => {
    expect(story(planChange(failed, from, undefined, down))).toEqual(roll("prod-b").slice(1));
    expect(story(planChange(failed, having(from, other), undefined, down))[0]).toBe("update-replica prod-b");
    expect(story(planChange(plan.steps[4]?.after ?? null, from))[0]).toBe("update-replica prod-c");
  });
});

test.each([atRest("b"), atRest("b c"), apart("b", "b")])(
  "C13: an outage needs consent, and its end does not (%#)",
  (from) => {
    expect(planChange(from, having(from, wrong)).diagnostics).toMatchObject([{ code: "Q057" }]);
    expect(story(planChange(having(from, wrong, "prod-b"), from, undefined, down))).toEqual(["update-replica prod-b"]);
  },
);

test.each([atRest("b c d"), apart("b c d", "b c")])(
  "C13: a creation needs no restart, unless its options were wrong (%#)",
  (to) => {
    const plan = planChange(null, having(to, wrong));
    expect(story(plan)).toEqual(story(planChange(null, to)));
    expect(story(planChange(plan.steps[0]?.after ?? null, having(to, other), undefined, down))).toEqual([
      "update-replica prod-b",
      ...story(plan).slice(1),
    ]);
  },
);

test("C13: replicas join with options that are known to work, and get the new ones afterwards", () => {
  const to = having(atRest("b c d"), wrong);
  const { steps } = planChange(atRest("b"), to);
  expect(steps.findLast(({ kind }) => kind === "add-replica")?.after?.replicas).toEqual(atRest("b c d").replicas);
  expect(steps.at(-1)?.after).toEqual(to);
  expect(steps.map(({ endpoint }) => endpoint.interruption)).not.toContain("outage");
});

function reporting(apiServer: string | null | undefined) {
  const own = { memberId: null, role: "leader", voters: [], learners: [], alarms: [], drained: false, apiReady: true };
  return new Map([["prod-b", statusReport.parse({ ...own, name: "prod-b", sequence: 1, apiServer })]]);
}

test.each([
  ["new", optionsMark("new"), true],
  ["new", optionsMark("old"), false],
  ["new", null, false],
  ["new", undefined, false],
  [undefined, optionsMark("old"), false],
  [undefined, undefined, true],
])("C13: an API server that is told %s and runs with %s counts as ready: %s", (told, mark, ready) => {
  const none = {
    members: [],
    servers: [],
    etcdServers: new Map(),
    addOns: new Map(),
    groups: new Map(),
    extraSans: [],
  };
  const view = { ...none, internalAddress: false, waitedMs: 0, apiServers: new Map([["prod-b", told]]) };
  expect(apiReady("prod-b", { ...view, snapshot: reporting(mark) }) === undefined).toBe(ready);
});

test("Q129: a plan with options names agents that know none", () => {
  const from = atRest("b c d");
  const said = (to: Topology, mark?: null) => missingOptions(planChange(from, to), from, reporting(mark)).length;
  expect([said(having(from, other)), said(having(from, other), null), said(from)]).toEqual([1, 0, 0]);
});

const login = (more = {}) => ({ authentication: { issuers: [{ ...staff, ...more }] } });
const sink = { audit: { webhook: { url: "https://audit.example.com" } } };

test.each<[object, object, string[]]>([
  [{}, login(), [`Lets users of ${staff.url} log in, with the prefix "staff:"`]],
  [
    login({ requiredClaims: { a: "b" } }),
    login(),
    [`Changes which users of ${staff.url} may log in, or their user names and groups`],
  ],
  [login(), sink, [`Locks out the users of ${staff.url}`, "Sends the audit log to https://audit.example.com"]],
  [
    sink,
    { audit: { rules: [{ level: "None" }] } },
    ["Changes what the audit log records", "Stops sending the audit log to https://audit.example.com"],
  ],
  [login(), { ...login(), ...other }, []],
])("C13, R18: from %j to %j puts this at stake: %j", (was, is, texts) => {
  const from = having(atRest("b c d"), was);
  const plan = detailPlan(planChange(from, having(from, is)), from, settings, "spec", []);
  expect(planRisks(plan).map(({ text }) => text)).toEqual([...texts, expect.stringMatching(/^Restarts/)]);
  expect(headlineOf(plan)).toMatch(/^update 3 replicas with new API server options/);
});

test("C13: the only replica restarts with an outage that is said; when it is down, without one, and is waited for", () => {
  const [from, to] = [atRest("b"), having(atRest("b"), wrong)];
  expect(planChange(from, to).diagnostics[0]?.message).toContain("API server options");
  expect(planChange(from, to, { kind: "none", acceptOutage: true }).steps).toMatchObject([
    {
      title: expect.stringContaining("with new options"),
      endpoint: { interruption: "outage", reason: expect.stringContaining("while clients use it") },
    },
  ]);
  expect(planChange(to, from, undefined, down).steps).toMatchObject([
    { endpoint: { interruption: "none" }, gates: [{ ...waits, when: "after" }] },
  ]);
});

test("C13: another machine type and other options take one restart, which names both", () => {
  const { steps } = planChange(atRest("b c d"), having(atRest("b! c! d!"), other));
  const restarts = steps.filter(({ kind }) => kind === "update-replica");
  expect(restarts.map(({ title }) => /e2-standard-8.*new API server options/.test(title))).toEqual([true, true, true]);
  for (const { subject } of restarts.flatMap(({ gates }) => gates)) expect(subject).toMatch(/^prod/);
});
