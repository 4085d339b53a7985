import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { ask, carryOut, compute, inventory } from "../kit/journal/inventory.ts";
import { patience, Workbench } from "../kit/run/workbench.ts";

let bench: Workbench;

beforeAll(async () => {
  bench = await Workbench.open();
}, 900_000);
afterAll(() => bench.close());

const groups = "zones/europe-west1-b/instanceGroupManagers";
const wanted = (min: number, more = {}) => ({
  zones: "b",
  deletionProtection: false,
  pools: { web: { autoscale: { min, max: 5 }, serviceAccount: "web-nodes", ...more } },
});
const scaleUp = (group: string, end: string) =>
  carryOut(bench.cloud, `${groups}/${group}/createInstances`, { instances: [{ name: `${group}-${end}` }] });
const found = async () => (await ask(bench.cloud, compute(groups)))["items"];

test(
  "C2: what the autoscaler does before an apply and during it is no drift, and stays",
  async () => {
    await ask(bench.cloud, "/v1/projects/acme-prod/serviceAccounts", "POST", { accountId: "web-nodes" });
    await bench.apply(wanted(1));
    await scaleUp("life-web-b", "x7k2");
    await bench.write(wanted(0));
    const held = bench.barrier.hold("before", ({ method, path }) => method === "PATCH" && path.includes(groups));
    const run = bench.startApply();
    await run.until("the change of the group", () => held.call);
    await scaleUp("life-web-b", "b4zq");
    held.letGo();
    expect(await run.ended).toMatchObject({ code: 0 });
    expect(await found()).toMatchObject([{ targetSize: 3 }]);
    expect((await bench.terraformPlan()).code).toBe(0);
    expect((await bench.quorate(["status", "cluster.yaml"])).stdout).toContain("web 3 of 0 to 5 nodes ready");
  },
  patience,
);

test(
  "C2, R11: a replacement that was killed goes on with a group of whatever size, and the account keeps its right",
  async () => {
    const other = wanted(0, { diskSizeGb: 50 });
    await bench.write(other);
    const held = bench.barrier.hold("after", ({ method, path }) => method === "POST" && path.includes(`${groups}?`));
    const run = bench.startApply();
    await run.until("the new group", () => held.call);
    await run.kill();
    held.cut();
    await scaleUp("life-web-2-b", "x7k2");
    await bench.apply(other);
    expect(await found()).toMatchObject([{ name: "life-web-2-b", targetSize: 1 }]);
    expect((await bench.terraformPlan()).code).toBe(0);
  },
  patience,
);

test(
  "A4: nodes that the autoscaler has made go with the cluster",
  async () => {
    expect(await bench.quorate(["delete", "cluster.yaml", "--yes"])).toMatchObject({ code: 0 });
    expect(await inventory(bench.cloud)).toEqual([]);
  },
  patience,
);
