import { expect, test } from "@jest/globals";
import { python } from "../kit/python.ts";

const [b, c, other] = ["prod-general-b-x7k2", "prod-general-c-a1b2", "prod-general-2-b-c3d4"];
const ready = (...pods: readonly string[]) => ({ status: "Ready", pods });
const nodes = { [b]: ready("web-1"), [c]: ready("web-2", "web-3"), [other]: ready("web-4") };
const drained = { nodes: 0, pods: [] };

interface Seen {
  /** What is left on each node. */
  readonly left: Readonly<Record<string, readonly string[]>>;
  readonly reported: unknown;
  /** What was reported while the replica tried to drain a node last. */
  readonly meanwhile: unknown;
}

/** What can be seen after each of these turns. */
async function play(...turns: readonly object[]): Promise<readonly Seen[]> {
  return (await python("tend.py", turns)) as readonly Seen[];
}

test("C2: pods leave the nodes of a group that goes, and of no other", async () => {
  const turns = await play({ at: 0, nodes, groups: ["general-b"] }, { at: 20, groups: ["general-b", "general-c"] });
  expect(turns).toMatchObject([
    {
      left: { [b]: ["cordoned"], [c]: ["web-2", "web-3"], [other]: ["web-4"] },
      reported: { "general-b": drained },
    },
    {
      left: { [b]: ["cordoned"], [c]: ["cordoned"], [other]: ["web-4"] },
      reported: { "general-b": drained, "general-c": drained },
    },
  ]);
});

test("C2: a pod that may not be evicted is named until it may, also while that is tried again", async () => {
  const blocked = { [c]: { ...ready("web-2", "web-3"), blocked: ["web-3"] } };
  const turns = await play(
    { at: 0, nodes: blocked, groups: ["general-c"] },
    { at: 60, nodes: { [c]: { ...ready("web-3"), draining: true } }, groups: ["general-c"] },
  );
  const stuck = { "general-c": { nodes: 1, pods: ["shop/web-3"] } };
  expect(turns).toMatchObject([
    { left: { [c]: ["web-3", "cordoned"] }, reported: stuck },
    { meanwhile: stuck, reported: { "general-c": drained } },
  ]);
});

test("C2: a node that is wanted again takes pods again, and one that somebody else has cordoned stays so", async () => {
  const cordoned = { [other]: { status: "Ready,SchedulingDisabled", pods: ["web-4"] } };
  const turns = await play({ at: 0, nodes: { ...nodes, ...cordoned }, groups: ["general-b"] }, { at: 20, groups: [] });
  expect(turns[1]).toMatchObject({ left: { [b]: [], [other]: ["web-4"] }, reported: {} });
});

test("C2: nobody goes on draining nodes that are wanted again", async () => {
  const turns = await play(
    { at: 0, nodes, groups: ["general-b", "general-c"], afterwards: [] },
    { at: 20, groups: [] },
  );
  expect(turns[0]).toMatchObject({ left: { [b]: ["cordoned"], [c]: ["web-2", "web-3", "cordoned"] } });
  expect(turns[1]).toMatchObject({ left: { [b]: [], [c]: ["web-2", "web-3"] } });
});

test("C2: an instance that was made again under its name is drained again", async () => {
  const turns = await play(
    { at: 0, nodes, groups: ["general-b"] },
    { at: 20, nodes: { [b]: ready("web-5") }, groups: ["general-b"] },
  );
  expect(turns[1]).toMatchObject({ left: { [b]: ["cordoned"] } });
});

test("A10: a replica whose turn it is not does nothing, and knows nothing", async () => {
  const turns = await play(
    { at: 0, nodes, groups: ["general-b"] },
    { at: 20, holds: false, groups: ["general-b", "general-c"] },
  );
  expect(turns[1]).toMatchObject({ left: { [c]: ["web-2", "web-3"] } });
  expect(turns[1]?.reported).toEqual({});
});

test("C2: the Node of an instance that is gone for a minute is deleted, and no other", async () => {
  const silent = { [b]: { status: "NotReady", pods: [] }, [c]: { status: "NotReady,SchedulingDisabled", pods: [] } };
  // Somebody has joined this one by hand.
  const own = { "db-worker-1": { status: "NotReady", pods: [] } };
  const gone = [`${c} in c`, "db-worker-1 in r"];
  const turns = await play(
    { at: 0, nodes: { ...nodes, ...silent, ...own }, gone, groups: [] },
    // It was made again, and is gone again.
    { at: 40, groups: [] },
    { at: 60, gone, groups: [] },
    { at: 120, gone, groups: [] },
  );
  const all = [b, c, other, "db-worker-1"];
  expect(turns.map(({ left }) => Object.keys(left))).toEqual([all, all, all, all.filter((name) => name !== c)]);
});

test("C2: where DNS knows no node, only Nodes of groups that were drained are deleted", async () => {
  const silent = { [b]: { status: "NotReady", pods: [] }, [c]: { status: "NotReady", pods: [] }, [other]: ready() };
  const gone = [`${b} in b`, `${c} in c`, `${other} in b`];
  const turns = await play(
    { at: 0, nodes: silent, gone, groups: ["general-b"] },
    { at: 60, gone, groups: ["general-b"] },
  );
  expect(Object.keys(turns[1]?.left ?? {})).toEqual([c, other]);
});

test.each([
  ["knows the replica", [], []],
  ["knows nobody", ["prod-b in b"], [b]],
])("C2: the Node of the very last instance, where DNS %s", async (_, unknown, left) => {
  const turn = { gone: [`${b} in b`, ...unknown], groups: [] };
  const turns = await play({ ...turn, at: 0, nodes: { [b]: { status: "NotReady", pods: [] } } }, { ...turn, at: 60 });
  expect(Object.keys(turns[1]?.left ?? {})).toEqual(left);
});

test.each([
  ["have nodes", { at: 60, waiting: ["hopeless"] }],
  ["have waited for ten minutes", { at: 600, waiting: ["web-1"] }],
])("C2: with the autoscaler, the next node is drained when the pods of the last one %s", async (_, last) => {
  const groups = ["general-b", "general-c"];
  const turns = await play(
    { at: 0, nodes, groups, waiting: ["hopeless"] },
    { at: 40, groups, waiting: ["web-1"] },
    { groups, ...last },
  );
  expect(turns.map(({ left }) => left[c]?.includes("web-2"))).toEqual([true, true, false]);
});
