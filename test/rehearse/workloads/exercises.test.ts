import { expect, test } from "@jest/globals";
import { Exercises, type Stage } from "../../../src/rehearse/workloads/exercises.ts";
import { parseShopView, type Shop } from "../../../src/rehearse/workloads/shop.ts";

/** A cluster that does at once what it is asked, but takes 50 seconds to notice a dead node, and 30 to get it back. */
function staged(change: (stage: Stage) => Partial<Stage> = () => ({})) {
  const done: string[] = [];
  let shop: Shop = { pods: 0, version: 0 };
  let [now, killedAt, backAt] = [0, 0, 0];
  const stage: Stage = {
    apply: async (wanted) => {
      shop = wanted;
      done.push(`${shop.pods} of v${shop.version}`);
    },
    look: async () => {
      const isNoticed = now < backAt && now >= killedAt + 50_000;
      const pods = Array(shop.pods).fill({ node: isNoticed ? "b" : "c", version: shop.version, ready: true });
      return { address: "", pods, workers: [...(isNoticed ? "b" : "bc")].map((name) => ({ name, zone: name })) };
    },
    answer: () => shop.version,
    isUp: (node) => node === "b" || now >= backAt,
    kill: ({ name }) => {
      [killedAt, backAt] = [now, Infinity];
      done.push(`kill ${name}`);
    },
    recreate: async ({ name }) => {
      backAt = now + 30_000;
      done.push(`recreate ${name}`);
    },
    isExpected: async () => true,
    now: () => now,
    pause: async () => {
      now += 1000;
    },
  };
  const exercises = new Exercises({ ...stage, ...change(stage) }, 100_000);
  const repeat = (least = 0) =>
    exercises.repeat(
      () => exercises.runs.length >= least,
      () => {},
    );
  return { exercises, done, repeat };
}

test("D11: the deployment scales, rolls, and loses a node that has pods; pods on a dead node do not count", async () => {
  const { exercises, done, repeat } = staged();
  await exercises.open();
  await repeat();
  expect(done).toEqual(["2 of v1", "12 of v1", "3 of v1", "3 of v2", "3 of v1", "kill c", "recreate c"]);
  expect(exercises.runs.map(({ to }) => to)).toEqual([0, 0, 0, 0, 50_000, 80_000]);
  expect([exercises.hasTried(0), exercises.hasTried(1)]).toEqual([true, false]);
});

test.each([
  [8, 8],
  [11, 12],
])("D11: where %d exercises are enough, %d are done: no node stays dead", async (enough, count) => {
  const { exercises, repeat } = staged();
  await repeat(enough);
  expect(exercises.runs).toHaveLength(count);
});

test.each<[string, Partial<Stage>]>([
  ["the Service does not answer with version 2", { answer: () => 1 }],
  ["0 of 0 pods serve version 1, and 12 are wanted", { apply: async () => {} }],
  ["c is not ready", { recreate: async () => {} }],
  ["refused", { look: () => Promise.reject(new Error("kubectl\nrefused\n")) }],
])("D11: exercises, and the fault, end where one is not done in time: %s", async (problem, change) => {
  const { exercises, repeat } = staged(() => change);
  await repeat(Infinity);
  expect(exercises.runs.at(-1)).toMatchObject({ to: null, problem });
  expect(exercises.hasTried(1)).toBe(true);
});

test("D11: nobody waits for a node that the plan has deleted", async () => {
  const { exercises, repeat } = staged(() => ({ recreate: async () => {}, isExpected: async () => false }));
  await repeat();
  expect(exercises.runs.at(-1)).toMatchObject({ title: "Get the node back", problem: null });
});

test("D11: a fault that takes the API away ends after a minute, and the exercise goes on", async () => {
  const { exercises } = staged(({ apply }) => ({
    apply: (shop): Promise<void> => (exercises.hasTried(0) ? apply(shop) : Promise.reject(new Error("refused"))),
  }));
  expect(await exercises.open()).toMatchObject({ to: 61_000, problem: null });
});

test("pods that end, replicas, and nodes that are not ready do not count", () => {
  const ready = (status: string, lastTransitionTime = "1") => ({
    conditions: [{ type: "Ready", status, lastTransitionTime }],
  });
  const pool = { "quorate.dev/pool": "a", "topology.kubernetes.io/zone": "z" };
  const node = (name: string, labels: object, status: object) => ({
    kind: "Node",
    metadata: { name, labels },
    spec: {},
    status,
  });
  const pod = (status: object, deletionTimestamp?: string) => ({
    kind: "Pod",
    metadata: { name: "p", labels: { version: "2" }, deletionTimestamp },
    spec: { nodeName: "old" },
    status,
  });
  const items = [
    ...[node("new", pool, ready("True", "2")), node("old", pool, ready("True"))],
    ...[node("dead", pool, ready("Unknown")), node("replica", {}, ready("True"))],
    ...[pod(ready("True")), pod({}), pod(ready("True"), "1"), pod({ phase: "Failed" })],
  ];
  expect(parseShopView(JSON.stringify({ items }))).toEqual({
    pods: [true, false].map((isReady) => ({ node: "old", version: 2, ready: isReady })),
    workers: ["old", "new"].map((name) => ({ name, zone: "z" })),
  });
});
