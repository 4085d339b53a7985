import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { ask, compute } from "../kit/journal/inventory.ts";
import { patience, Workbench } from "../kit/run/workbench.ts";

let bench: Workbench;

beforeAll(async () => {
  bench = await Workbench.open();
}, 900_000);
afterAll(() => bench.close());

test(
  "apply refuses a pool beyond the quota before it creates anything, and creates one with GPUs",
  async () => {
    const wanted = { zones: "b", nodesMachineType: "g2-standard-96" };
    await expect(bench.apply({ ...wanted, pools: { gpu: 3 } })).rejects.toThrow(/Q107/);
    expect(bench.journal().filter((entry) => JSON.stringify(entry).includes("/compute/"))).toEqual([]);

    await bench.apply({ ...wanted, pools: { gpu: 1 } });
    const { items } = await ask(bench.cloud, compute("zones/europe-west1-b/instances"));
    expect(items).toMatchObject([
      { name: "life-b", scheduling: { onHostMaintenance: "MIGRATE" } },
      { scheduling: { onHostMaintenance: "TERMINATE" }, shieldedInstanceConfig: { enableSecureBoot: false } },
    ]);
    expect((await bench.terraformPlan()).code).toBe(0);
  },
  patience,
);
