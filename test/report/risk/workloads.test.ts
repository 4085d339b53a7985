import { describe, expect, test } from "@jest/globals";
import type { ClusterSpec } from "../../../src/cluster/cluster-spec.ts";
import type { Plan } from "../../../src/plan/plan.ts";
import { compareSpecs } from "../../../src/propose/compare-specs.ts";
import { propose } from "../../../src/propose/propose.ts";
import { planSection } from "../../../src/report/html/plan-section.ts";
import { toPlanDocument } from "../../../src/report/json/json.ts";
import { renderMarkdown } from "../../../src/report/markdown/markdown.ts";
import { headlineOf, planRisks, verdictOf } from "../../../src/report/phrase/risk.ts";
import { renderTerminal } from "../../../src/report/terminal/terminal.ts";
import { poolSpec, specOf } from "../../kit/cluster/cluster-fixture.ts";

type Pools = ClusterSpec["workers"];
type Keys = Partial<Pools[number]>;
const web = (keys: Keys = {}) => poolSpec("web", { size: 6, ...keys });
const batch = (keys: Keys = {}) => poolSpec("batch", keys);
const scaled = (min: number, max: number): Keys => ({ size: undefined, autoscale: { min, max } });
const cluster = (workers: Pools): ClusterSpec => ({ ...specOf("b c d"), workers });
const planOf = (from: Pools, to: Pools): Plan => compareSpecs(cluster(from), cluster(to));
const placement = (plan: Plan): string[] =>
  planRisks(plan).flatMap(({ kind, text }) =>
    ["workloads", "placement", "capacity", "spot"].includes(kind) ? text : [],
  );
const taints = ["a:NoSchedule"];
const labels = { tier: "web" };

describe("whether pods have somewhere to go (R18)", () => {
  test.each<[string, Pools, Pools]>([
    ["NoSchedule on the only pool", [web()], [web({ taints })]],
    ["NoExecute on the only pool", [web()], [web({ taints: ["a=b:NoExecute"] })]],
    ["the only pool to zero", [web()], [web({ size: 0 })]],
    ["the last pool removed", [web()], []],
    ["the last untainted pool removed", [web(), batch({ taints })], [batch({ taints })]],
    ["the last tainted pool removed", [web({ taints })], []],
    ["a taint on an autoscaled pool", [web(scaled(0, 6))], [web({ ...scaled(3, 6), taints })]],
    ["an untainted pool without nodes", [web(), batch({ size: 0 })], [batch({ size: 0 })]],
  ])("workloads stop: %s", (_, from, to) => {
    const plan = planOf(from, to);
    expect(headlineOf(plan)).toMatch(/, and workloads stop$/);
    expect(verdictOf(plan)).toMatchObject({ level: "danger", text: expect.stringMatching(/^Leaves no .*stop/) });
    expect(placement(plan)).toHaveLength(1);
  });

  test.each<[string, Pools, Pools]>([
    ["a mere preference", [web()], [web({ taints: ["a:PreferNoSchedule"] })]],
    ["a pool that becomes autoscaled", [web()], [web(scaled(3, 6))]],
    ["a taint that goes", [web({ taints })], [web()]],
    ["half as many nodes of twice the size", [web()], [web({ size: 3, machineType: "e2-standard-8" })]],
    ["a label that another pool has", [web({ labels }), batch({ labels })], [web(), batch({ labels })]],
    ["an empty pool removed", [web(), batch({ size: 0, labels })], [web()]],
    ["a first pool with a taint", [], [web({ taints })]],
    [
      "more nodes of unknown size",
      [web({ machineType: "a2-highgpu-1g" })],
      [web({ machineType: "a2-highgpu-1g", size: 9 })],
    ],
  ])("pods keep their place: %s", (_, from, to) => {
    const plan = planOf(from, to);
    expect(placement(plan)).toEqual([]);
    expect(headlineOf(plan)).toMatch(/, without interruption$/);
  });

  test("a replacement warns if the new pool starts empty, or if all old nodes drain at once", () => {
    const texts = (keys: Keys) => planRisks(planOf([web()], [web({ spot: true, ...keys })])).map(({ text }) => text);
    expect(texts(scaled(0, 6))).toContainEqual(expect.stringMatching(/^Starts the new pool web without nodes/));
    const atOnce = expect.stringMatching(/^Drains all nodes of pool web at once/);
    for (const maxUnavailable of ["100%", 6]) expect(texts({ rollout: { maxUnavailable } })).toContainEqual(atOnce);
    expect(texts({ rollout: { maxUnavailable: 5 } })).not.toContainEqual(atOnce);
  });

  test.each<[string, Pools, Pools]>([
    ["Leaves no node with the label tier=web", [web({ labels })], [web({ labels: { tier: "shop" } })]],
    ["Leaves no node with the label quorate.dev/pool=web", [web()], [batch({ size: 6 })]],
    ["Leaves no node with the label kubernetes.io/arch=amd64", [web()], [web({ machineType: "t2a-standard-4" })]],
    [
      "Leaves only nodes with new taints for the labels quorate.dev/pool=web, tier=web",
      [web({ labels }), batch()],
      [web({ labels, taints }), batch()],
    ],
    [
      "Leaves only nodes with new taints for the pods of pool web",
      [web({ taints })],
      [web({ taints: ["b:NoSchedule"] })],
    ],
    ["Lowers the capacity of workers: CPUs 24 → 12, memory 96 → 48 GB", [web()], [web({ size: 3 })]],
    ["Lowers the capacity of workers: memory 96 → 24 GB", [web()], [web({ machineType: "e2-highcpu-4" })]],
    ["Lowers the capacity of workers: CPUs 36 → 24", [web(scaled(0, 9))], [web(scaled(0, 6))]],
    ["Lowers the capacity of untainted workers: CPUs 36 → 12", [web(), batch()], [web({ taints }), batch()]],
    [
      "Lowers the capacity of e2-standard-4 workers: CPUs 24 → 12",
      [web(), batch({ machineType: "a2-highgpu-1g" })],
      [web({ size: 3 }), batch({ machineType: "a2-highgpu-1g" })],
    ],
    [
      "May lower the capacity of workers: the size of a2-highgpu-1g is unknown",
      [web()],
      [web({ machineType: "a2-highgpu-1g" })],
    ],
  ])("%s", (text, from, to) => {
    const plan = planOf(from, to);
    expect(placement(plan)).toContainEqual(expect.stringContaining(text));
    expect(headlineOf(plan)).not.toContain("without interruption");
  });

  test("an outage of the API does not hide that workloads stop", () => {
    const plan = planOf([web()], []);
    const steps = plan.steps.map((step) => ({ ...step, endpoint: { interruption: "outage" as const, reason: "" } }));
    expect(headlineOf({ ...plan, steps })).toMatch(/, with an outage, and workloads stop$/);
  });

  test("a new Spot pool is named as such", () => {
    const titles = planOf([web()], [web(), { ...batch(), spot: true }]).steps.map(({ title }) => title);
    expect(titles).toEqual([expect.stringMatching(/^Create pool batch: .*, Spot\)/)]);
  });

  test("Spot VMs are a risk if no other untainted node is left", () => {
    expect(placement(planOf([web()], [web({ spot: true })]))).toEqual([expect.stringContaining("only Spot VMs")]);
    expect(placement(planOf([web(), batch()], [web({ spot: true }), batch()]))).toEqual([]);
  });

  test("a resumed replacement compares the old pool with the new one, not with both", () => {
    const wanted = [web({ diskSizeGb: 50 })];
    const observed = planOf([web()], wanted).steps[0]?.after ?? null;
    const plan = propose({ spec: cluster(wanted), observed, basis: "state" });
    expect(plan.from?.pools).toHaveLength(2);
    expect(placement(plan)).toEqual([]);
    expect(toPlanDocument(plan).workers?.replacedPools).toEqual([{ name: "web", differences: ["disk 100 → 50 GB"] }]);
  });
});

describe("what differs between the old and the new pool", () => {
  test.each<[Keys, Keys, string[]]>([
    [{ spot: true, autoRepair: false }, {}, ["is no longer Spot", "turns auto repair on"]],
    [{}, { machineType: "n2-standard-4" }, ["machine type e2-standard-4 → n2-standard-4"]],
    [
      {},
      { machineType: "n4-standard-4" },
      ["machine type e2-standard-4 → n4-standard-4", "disk type pd-balanced → hyperdisk-balanced"],
    ],
    [{ labels }, { labels: { tier: "shop" } }, ["gains the label tier=shop", "loses the label tier=web"]],
    [{ taints }, { taints: ["a=:NoSchedule", "b:NoExecute"] }, ["gains the taint b:NoExecute"]],
    [{}, { serviceAccount: "web-nodes" }, ["service account shared → web-nodes"]],
    [{}, scaled(0, 6), ["becomes autoscaled"]],
  ])("from %j to %j", (from, to, differences) => {
    expect(toPlanDocument(planOf([web(from)], [web(to)])).workers?.replacedPools).toEqual([
      { name: "web", differences },
    ]);
  });

  test("stands in every format, with the capacity and its peak", () => {
    const plan = planOf([web()], [web({ spot: true, machineType: "e2-standard-8" })]);
    const texts = [renderTerminal(plan, { color: false, width: 200 }), renderMarkdown(plan), planSection(plan).text];
    for (const text of texts) {
      expect(text).toContain("becomes Spot, machine type e2-standard-4 → e2-standard-8");
      expect(text).toContain("CPUs 24 → 48 (peak 72), memory 96 → 192 GB (peak 288 GB), disks 600 GB (peak 1200 GB)");
    }
    expect(toPlanDocument(plan)).toMatchObject({
      risks: expect.arrayContaining([{ kind: "spot", level: "caution", text: expect.stringContaining("Spot") }]),
      workers: {
        before: { nodes: 6, cpus: 24, memoryGb: 96, diskGb: 600 },
        peak: { nodes: 12, cpus: 72, memoryGb: 288, diskGb: 1200 },
        after: { nodes: 6, cpus: 48, memoryGb: 192, diskGb: 600 },
      },
    });
  });

  test("an unknown size is not guessed, and autoscaled pools count by their maximum", () => {
    const plan = planOf([web()], [web({ machineType: "m3-ultramem-32", ...scaled(0, 3) })]);
    expect(renderMarkdown(plan)).toContain(
      "CPUs 24 → 96 (peak 120), memory 96 GB → unknown, disks 600 → 300 GB (peak 900 GB); autoscaled pools at their maximum",
    );
    expect(toPlanDocument(plan).workers?.peak.memoryGb).toBeNull();
  });
});

describe("taints compare by meaning", () => {
  const spellings = [
    ["a:NoSchedule", "a1:NoExecute"],
    ["a=:NoSchedule", "a1=:NoExecute"],
  ];

  test("no spelling changes a pool that has either", () => {
    for (const from of spellings)
      for (const to of spellings) expect(planOf([web({ taints: from })], [web({ taints: to })]).steps).toEqual([]);
  });

  test("a replacement that an earlier release began for another spelling is finished", () => {
    const [old = [], wanted = []] = spellings;
    const begun = planOf([web({ taints: old })], [web({ taints: wanted, spot: true })]).steps[1]?.after;
    const observed = begun ? { ...begun, pools: (begun.pools ?? []).map(({ spot: _, ...pool }) => pool) } : null;
    const { steps } = propose({ spec: cluster([web({ taints: wanted })]), observed, basis: "state" });
    expect(steps.map(({ kind, subject }) => `${kind} ${subject}`)).toEqual(["delete-pool web"]);
  });
});
