import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { ask, carryOut, compute, inventory } from "../../kit/journal/inventory.ts";
import type { Ended } from "../../kit/run/run.ts";
import { patience, Workbench } from "../../kit/run/workbench.ts";

const firewall = compute("global/firewalls/life-etcd-peers");
const difference = "google_compute_firewall.etcd_peers: priority is 5, should be 1000";
let bench: Workbench;

beforeAll(async () => {
  bench = await Workbench.open();
}, patience);
afterAll(() => bench.close());

const changePriority = () => ask(bench.cloud, firewall, "PATCH", { priority: 5 });

/** Runs a command while a controller changes the firewall rule again after each of Terraform's updates. */
async function againstController(command: string): Promise<Ended> {
  const nextUpdate = () =>
    bench.barrier.hold("after", ({ method, path }) => method === "PATCH" && path.startsWith(firewall));
  let update = nextUpdate();
  const ended = bench.quorate([command, "cluster.yaml", "--yes"]);
  while ((await Promise.race([ended, pause(50)])) === undefined) {
    if (update.call === undefined) continue;
    await changePriority();
    update.letGo();
    update = nextUpdate();
  }
  update.cut();
  return ended;
}

describe("an attribute that keeps coming back", () => {
  beforeAll(async () => {
    await bench.apply({ zones: "b" });
    await changePriority();
  }, patience);

  test(
    "ends an apply in the step that sets it back, with its name and a remedy",
    async () => {
      await bench.write({ zones: "b", etcdDiskGb: 200 });
      const { code, stdout, stderr } = await againstController("apply");
      expect(stderr).toContain(difference);
      expect(stderr).toMatch(/keeps coming back[\s\S]*\[drift\][\s\S]*googleProviderVersion/);
      expect(stdout + stderr).not.toContain("Step 2 of 2");
      expect(code).toBe(1);
    },
    patience,
  );

  test(
    "does not block a deletion",
    async () => {
      const { code, stdout, stderr } = await againstController("delete");
      expect({ code, stderr }).toMatchObject({ code: 0 });
      expect(stdout + stderr).toContain("The deletion continues");
      expect(await inventory(bench.cloud)).toEqual([]);
    },
    patience,
  );
});

test(
  "neither an update that GCE refuses nor a difference that needs a new resource blocks a deletion",
  async () => {
    await bench.apply({ zones: "b" });
    await changePriority();
    const instance = "zones/europe-west1-b/instances/life-b";
    const { fingerprint, items } = Object((await ask(bench.cloud, compute(instance)))["metadata"]);
    await carryOut(bench.cloud, `${instance}/setMetadata`, {
      fingerprint,
      items: [...items, { key: "owner", value: "ada" }],
    });
    const [groups, name] = ["zones/europe-west1-b/instanceGroups", "life-europe-west1-b"];
    await ask(bench.cloud, compute(`${groups}/${name}`), "DELETE");
    await carryOut(bench.cloud, groups, { name, description: "Created again by hand" });
    for (const [method, path] of [
      ["PATCH", "/firewalls/"],
      ["POST", "/setMetadata"],
    ])
      await ask(bench.cloud, "/local/v1/faults", "POST", { kind: "permission-denied", method, path, count: 0 });

    expect(await bench.quorate(["delete", "cluster.yaml", "--yes"])).toMatchObject({ code: 0 });
    expect(await inventory(bench.cloud)).toEqual([]);
  },
  patience,
);
