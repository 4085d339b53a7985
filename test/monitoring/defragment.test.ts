import { expect, test } from "@jest/globals";
import type { ClusterSpec } from "../../src/cluster/cluster-spec.ts";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { desiredControlPlane } from "../../src/constructs/desired.ts";
import type { Plan } from "../../src/plan/plan.ts";
import { defragmentationFailed } from "../../src/probe/checks/upkeep/defragmented.ts";
import { judge } from "../../src/probe/gate.ts";
import type { View } from "../../src/probe/view.ts";
import { propose } from "../../src/propose/propose.ts";
import { headlineOf } from "../../src/report/phrase/risk.ts";
import { nextStep } from "../../src/report/status/next-step.ts";
import { agentOf } from "../../src/topology/agent.ts";
import { allInstances, changedAll } from "../../src/topology/fleet.ts";
import { type StatusReport, statusReport } from "../../src/topology/status-report.ts";
import type { Instance, Topology } from "../../src/topology/topology.ts";
import { clusterText, type Wanted } from "../kit/cluster/cluster-text.ts";
import { balanced, now, statusOf } from "../report/status/status-fixture.ts";

type Changes = Readonly<Record<string, Partial<StatusReport> | null>>;

const three = { zones: "bcd" };
const full: Changes = { "life-c": { alarms: ["NOSPACE"] } };
const specOf = (wanted: Wanted) => parseClusterFile(clusterText(wanted), "life.yaml").spec as ClusterSpec;
const titles = ({ steps }: Plan) => steps.map(({ title }) => title);

/** The reports of a healthy cluster whose first member leads. `null`: that instance is silent. */
function reportsOf(topology: Topology, changes: Changes = {}): ReadonlyMap<string, StatusReport> {
  const { members } = topology;
  const reporting = allInstances(topology).filter(({ name }) => changes[name] !== null);
  return new Map(
    reporting.map(({ name, startupScript }) => {
      const role = name === members[0] ? "leader" : members.includes(name) ? "follower" : "none";
      const etcd = { memberId: name, role, voters: members, learners: [], alarms: [] };
      const defragmentation = { round: null, running: false, error: null };
      const rest = { name, drained: false, apiReady: true, agent: agentOf(startupScript), sequence: 1 };
      return [name, statusReport.parse({ ...etcd, defragmentation, ...rest, ...changes[name] })];
    }),
  );
}

function plan(wanted: Wanted, changes: Changes = {}, observed = desiredControlPlane(specOf(wanted))): Plan {
  const snapshot = reportsOf(observed, changes);
  return propose({ spec: specOf(wanted), observed, basis: "verified", request: { kind: "defragment" }, snapshot });
}

test("C6: each member is drained, defragmented and put back before the next, and the leader is last", () => {
  const planned = plan(three);
  expect(titles(planned)).toEqual(
    ["life-c", "life-d", "life-b"].flatMap((name) => [
      `Remove ${name} from the load balancer`,
      `Defragment etcd on ${name}`,
      `Add ${name} to the load balancer`,
    ]),
  );
  expect(planned.steps[1]?.gates.map(({ when, check }) => `${when} ${check}`)).toEqual([
    ...["before drained", "before none-defragmenting", "before quorum-while-down"],
    ...["after defragmented", "after member-votes"],
  ]);
  expect(planned.steps[1]?.changes).toHaveLength(1);
  expect(headlineOf(planned)).toBe("defragment etcd, without interruption");
});

test("R11: after any step, it goes on with the drained replica, and an ordinary apply only puts that back", () => {
  for (const { kind, subject, after } of plan(three).steps) {
    if (after === null) throw new Error("the cluster stays");
    const isOut = kind !== "attach-backend";
    expect(titles(plan(three, {}, after))[0]).toBe(
      isOut ? `Defragment etcd on ${subject}` : "Remove life-c from the load balancer",
    );
    const ordinary = propose({ spec: specOf(three), observed: after, basis: "state" });
    expect(titles(ordinary)).toEqual(isOut ? [`Add ${subject} to the load balancer`] : []);
  }
});

test("C6: it applies no change of the file", () => {
  const observed = desiredControlPlane(specOf(three));
  expect(plan({ ...three, machineType: "e2-standard-8" }, {}, observed).digest).toBe(plan(three).digest);
});

test("C6: with NOSPACE nothing is drained, and the plan ends only when the alarm is gone", () => {
  const planned = plan(three, full);
  expect(titles(planned)).toEqual(
    ["life-c", "life-d", "life-b"].map((name) => `Compact and defragment etcd on ${name}`),
  );
  expect(planned.steps.at(-1)?.gates.at(-1)).toEqual({ when: "after", check: "etcd-healthy", subject: "life" });
});

test.each<[string, Wanted, Changes, readonly string[]]>([
  ["etcd nodes", { zones: "bc", nodes: "bcd" }, {}, ["brief", "brief", "brief"]],
  ["a virtual IP", { ...three, virtualIp: true }, {}, Array(3).fill(["brief", "none", "none"]).flat()],
  ["one voter that may stop", { zones: "b", acceptOutage: true }, {}, ["outage"]],
  ["NOSPACE and a dead member", three, { ...full, "life-d": null }, ["outage", "outage"]],
])("R18: what clients notice with %s", (_, wanted, changes, expected) => {
  expect(plan(wanted, changes).steps.map(({ endpoint }) => endpoint.interruption)).toEqual(expected);
});

test.each<[string, Wanted, Changes, string]>([
  ["one voter", { zones: "b" }, {}, "Q057"],
  ["a dead member", three, { "life-d": null }, "Q053"],
  ["a corrupt member", three, { "life-d": { alarms: ["CORRUPT"] } }, "Q081"],
  ["an earlier agent", three, { "life-d": { defragmentation: undefined } }, "Q150"],
])("C6: it is refused with %s", (_, wanted, changes, code) => {
  const { steps, diagnostics } = plan(wanted, changes);
  expect([steps, diagnostics[0]?.code]).toEqual([[], code]);
});

test("C6: at NOSPACE, a higher quota in the file restarts the members without waiting for a handover", () => {
  const planned = plan({ ...three, etcdQuota: "12Gi" }, full, desiredControlPlane(specOf(three)));
  expect(titles(planned)).toEqual(
    ["life-c", "life-d", "life-b"].map((name) => `Restart etcd on ${name} with a quota of 12Gi`),
  );
  expect(planned.steps[0]?.gates.map(({ check }) => check)).toEqual([
    ...["quota-set", "none-defragmenting", "quorum-while-down", "member-votes", "api-ready"],
  ]);
});

function changeQuota(from: string | undefined, to: string | undefined, changes: Changes = {}): Plan {
  const [was, spec] = [from, to].map((etcdQuota) => specOf({ ...three, ...(etcdQuota && { etcdQuota }) })) as [
    ClusterSpec,
    ClusterSpec,
  ];
  const observed = desiredControlPlane(was);
  return propose({ spec, observed, basis: "verified", snapshot: reportsOf(observed, changes) });
}

test.each([
  [undefined, "4Gi", "4Gi"],
  ["4Gi", undefined, "8Gi"],
])("C6, R12: from the quota %s to %s, one drained member at a time restarts", (from, to, quota) => {
  const planned = changeQuota(from, to);
  expect(titles(planned)).toEqual(
    ["life-b", "life-c", "life-d"].flatMap((name) => [
      `Remove ${name} from the load balancer`,
      `Restart etcd on ${name} with a quota of ${quota}`,
      `Add ${name} to the load balancer`,
    ]),
  );
  expect(planned.steps[4]?.gates.map(({ when, check, subject }) => `${when} ${check} ${subject}`)).toEqual(
    expect.arrayContaining(["before quota-set life-b", "before not-leader life-c", "after quota-set life-c"]),
  );
  expect(headlineOf(planned)).toBe("update 3 replicas with a new etcd quota, without interruption");
});

test("C6: a quota must hold the database, and the disk must hold a large quota three times", () => {
  expect(changeQuota(undefined, "1Gi", { "life-c": { dataBytes: 2 ** 30 } }).diagnostics).toMatchObject([
    { code: "Q147" },
  ]);
  const codes = (etcdDiskGb: number) =>
    parseClusterFile(clusterText({ ...three, etcdQuota: "20Gi", etcdDiskGb }), "life.yaml").diagnostics.map(
      ({ code }) => code,
    );
  expect([codes(59), codes(60)]).toEqual([["Q147"], []]);
});

test("C6: it is refused during a removal", () => {
  const observed = { ...desiredControlPlane(specOf(three)), remove: ["life-e"] };
  expect(plan(three, {}, observed).diagnostics.map(({ code }) => code)).toEqual(["Q146"]);
});

/** Returns what a gate sees if life-c has this metadata and this report. */
function viewOf(announced: Partial<Instance>, report: Partial<StatusReport>): View {
  const topology = changedAll(desiredControlPlane(specOf(three)), (each) =>
    each.name === "life-c" ? { ...each, ...announced } : each,
  );
  return {
    ...{ members: topology.members, servers: topology.members, extraSans: [], internalAddress: false, waitedMs: 0 },
    ...{ etcdServers: new Map(), addOns: new Map(), groups: new Map(), topology },
    snapshot: reportsOf(topology, { "life-c": report }),
  };
}

test.each([
  [null, "etcd on life-c does not answer"],
  [2 ** 33, "etcd on life-c still has the old quota"],
  [2 ** 32, undefined],
])("C6: the gate of a quota of 4 GiB judges a member that reports %j", (quotaBytes, unmet) => {
  const view = viewOf({ etcdQuota: 2 ** 32 }, { quotaBytes });
  expect(judge({ when: "after", check: "quota-set", subject: "life-c" }, view)).toBe(unmet);
});

test.each([
  [{ round: 1, running: false, error: null }, "life-c has not begun to defragment"],
  [{ round: 2, running: true, error: null }, "life-c is defragmenting"],
  [{ round: 2, running: false, error: "no space left" }, "life-c could not defragment: no space left"],
  [{ round: 2, running: false, error: null }, undefined],
])("C6: the gate of round 2 judges %j", (defragmentation, unmet) => {
  const view = viewOf({ defragmentation: 2 }, { defragmentation });
  expect(judge({ when: "after", check: "defragmented", subject: "life-c" }, view)).toBe(unmet);
  expect(defragmentationFailed("life-c", view)).toBe(defragmentation.error !== null);
  const busy = judge({ when: "before", check: "none-defragmenting", subject: "life-d" }, view);
  expect(busy !== undefined).toBe(defragmentation.running);
});

test.each([
  [600, 290, true],
  [600, 310, false],
  [400, 150, false],
  [7000, 6200, true],
  [7000, 6400, false],
])("C6: for a database of %i MiB with %i in use, status proposes it: %s", (size, used, proposed) => {
  const sizes = { dataBytes: size * 2 ** 20, usedBytes: used * 2 ** 20, quotaBytes: 8 * 2 ** 30 };
  const { commands } = nextStep(statusOf(balanced("bcd"), { "prod-c": sizes }), now);
  expect(commands.includes("quorate defragment clusters/prod.yaml")).toBe(proposed);
});
