import { expect, test } from "@jest/globals";
import { parse } from "yaml";
import { planChange } from "../../src/change/plan-change.ts";
import { desiredControlPlane } from "../../src/constructs/desired.ts";
import { kubeEnv } from "../../src/constructs/kube-env.ts";
import { synth } from "../../src/constructs/synth.ts";
import { resourceChanges } from "../../src/propose/resource-changes.ts";
import { diagram } from "../../src/report/markdown/mermaid.ts";
import { lostNodes } from "../../src/report/risk/nodes.ts";
import { renderTransition } from "../../src/report/terminal/topology-picture.ts";
import { observe } from "../../src/topology/observe.ts";
import type { Topology } from "../../src/topology/topology.ts";
import { groupsOf } from "../../src/topology/workloads/pools.ts";
import { applied } from "../kit/cluster/applied.ts";
import { poolSpec, settings, specOf } from "../kit/cluster/cluster-fixture.ts";

type Pool = ReturnType<typeof poolSpec>;

const [b, c, d] = ["europe-west1-b", "europe-west1-c", "europe-west1-d"] as const;
const cluster = (...workers: readonly Pool[]) => desiredControlPlane(specOf("b", undefined, { workers }));
const pool = (min: number, max: number, changes: Partial<Pool> = {}) =>
  poolSpec("web", { zones: [b, c], size: undefined, autoscale: { min, max }, ...changes });
const [usual, larger] = [cluster(pool(1, 5)), cluster(pool(1, 5, { machineType: "e2-standard-8" }))];
const fixed = cluster(poolSpec("web"));

/** What the autoscaler is told: the bounds of each group. */
function scaled(topology: Topology | null): Record<string, string> {
  const flags = (topology?.replicas[0]?.addOns ?? "").matchAll(
    /--nodes=(\d+:\d+):https:\S+\/instanceGroups\/prod-(\S+)"/g,
  );
  return Object.fromEntries([...flags].map(([, bounds, group]) => [group, bounds]));
}

function story(from: Topology, to: Topology): string[] {
  return planChange(from, to).steps.flatMap(({ title, gates }) => [
    title,
    ...gates.map(({ when, check, subject }) => `  ${when} ${check} ${subject}`),
  ]);
}

test("C2: an autoscaled pool is the same whatever size its groups have", () => {
  const resized = applied(synth(settings, usual)).map((each) => ({
    ...each,
    attributes: { ...each.attributes, target_size: 7 },
  }));
  expect(observe(resized)).toEqual({ kind: "cluster", topology: usual });
  expect(scaled(usual)).toEqual({ "web-b": "1:3", "web-c": "0:2" });
  expect(story(usual, usual)).toEqual([]);
});

test("C2, R8: other bounds keep the nodes, and no size is among the reviewed changes", () => {
  const wanted = cluster(pool(4, 8));
  expect(story(usual, wanted)).toEqual([
    "Update cluster-autoscaler",
    "  after add-ons-ready prod-b",
    `Scale pool web to 4 to 8 nodes in ${b}, ${c}`,
  ]);
  expect(JSON.stringify(resourceChanges(synth(settings, usual), synth(settings, wanted)))).not.toContain("target_size");
  expect(lostNodes(wanted, usual)).toEqual([]);
});

test("C2: pods leave a pool when the autoscaler works for its successor, also a group that may be empty", () => {
  expect(story(usual, larger)).toEqual([
    `Create pool web-2 in place of web: 1 to 5 nodes (e2-standard-8) in ${b}, ${c}`,
    "  after nodes-ready web-2-b",
    "Update cluster-autoscaler",
    "  after add-ons-ready prod-b",
    "Drain the nodes of web-b, web-c, one after another",
    "  before add-on-runs cluster-autoscaler",
    "  before nodes-ready web-2-b",
    "Delete pool web with its 1 to 5 nodes",
    "  before nodes-drained web-b",
    "  before nodes-drained web-c",
  ]);
  expect(lostNodes(usual, cluster())[0]?.text).toContain("Deletes all nodes of web-b, web-c after draining");
});

test("C2: from size to autoscale, and back, a new pool takes the place of the old one", () => {
  for (const lines of [story(fixed, usual), story(usual, fixed)])
    expect(lines.join()).toContain("web-2 in place of web");
});

test("C2, R11: wherever a plan turns to another file, the autoscaler knows no group that is missing or drained, and in the end all", () => {
  const moved = cluster(pool(0, 2, { zones: [c, d] }), pool(0, 2, { name: "batch", spot: true }));
  const files = [cluster(), fixed, usual, larger, moved];
  const starts = [null, ...files].flatMap((from) =>
    files.flatMap((to) => planChange(from, to).steps.map(({ after }) => after)),
  );
  for (const [start, to] of starts.flatMap((each) => files.map((file) => [each, file] as const))) {
    const way = [start, ...planChange(start, to).steps.map(({ after }) => after)];
    for (const each of way) {
      const usable = (each?.pools ?? []).flatMap(groupsOf).filter((group) => !each?.draining?.includes(group));
      expect(usable).toEqual(expect.arrayContaining(Object.keys(scaled(each))));
    }
    expect(Object.values(scaled(way.at(-1) ?? null))).toEqual(Object.values(scaled(to)));
  }
});

test("C2: kube-env tells of nodes that do not exist, in the form that the autoscaler's templates.go reads", () => {
  const taints = ["a:NoSchedule", "a:PreferNoSchedule", "b=c:NoExecute"];
  const { pools = [] } = cluster(pool(0, 2, { machineType: "c4a-standard-4", labels: { tier: "" }, taints }));
  expect(pools.flatMap((each) => parse(kubeEnv({ ...each, name: "web-2" })).AUTOSCALER_ENV_VARS.split(";"))).toEqual([
    "os=linux",
    "os_distribution=ubuntu",
    "arch=arm64",
    "node_labels=quorate.dev/pool=web,tier=",
    "node_taints=a=:NoSchedule,b=c:NoExecute",
    "kube_reserved=cpu=0,memory=0",
  ]);
});

test("C2: pictures show pools, and what becomes of them", () => {
  const wanted = cluster(pool(0, 9));
  expect(renderTransition(usual, wanted, { color: false, width: 80 })).toContain(
    "~ pool web: 0 to 9 nodes (e2-standard-4) in b, c",
  );
  expect(diagram(usual, cluster(), new Set())).toContain(
    '["pool web<br/>1 to 5 nodes (e2-standard-4) in b, c"]:::destroyed',
  );
});

test("C2, R11: bounds of several digits are read back", () => {
  const topology = cluster(pool(20, 200));
  expect(observe(applied(synth(settings, topology)))).toEqual({ kind: "cluster", topology });
});

test("C2: a drain waits for the autoscaler also where only some pools have it", () => {
  const others = [pool(1, 5), poolSpec("db")];
  expect(story(cluster(...others, poolSpec("old")), cluster(...others))).toContain(
    "  before add-on-runs cluster-autoscaler",
  );
});

test("C2: no other add-on is given the autoscaler's arguments", () => {
  const spec = specOf("b", undefined, { workers: [pool(1, 5)] });
  const wanted = desiredControlPlane({ ...spec, addons: { ...spec.addons, metricsServer: true } });
  expect(planChange(null, wanted).steps.at(-1)?.after?.replicas[0]?.addOns).toBe(wanted.replicas[0]?.addOns);
});
