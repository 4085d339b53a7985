import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { endpointIp, expectedRest, restOf } from "../kit/journal/inventory.ts";
import { judgeJournal } from "../kit/journal/journal-oracle.ts";
import { patience, Workbench } from "../kit/run/workbench.ts";

let bench: Workbench;
let ip: string | undefined;

beforeAll(async () => {
  bench = await Workbench.open();
}, 900_000);
afterAll(() => bench.close());

/** From now on, GCE has no machines in this zone. */
function exhaust(zone: string): void {
  bench.cloud.inject({
    kind: "stock-out",
    method: "POST",
    path: `/zones/europe-west1-${zone}/instances\\?`,
    count: 0,
  });
}

/** What changed addresses, disks and groups since then, such as `DELETE life-b-etcd`. */
function changes(since: number): string[] {
  return bench.journal(since).flatMap((entry) => {
    const [, name] =
      (entry.kind === "call" && /\/(?:disks|addresses|instanceGroups)\/([\w-]+)\?/.exec(entry.path)) || [];
    return entry.kind === "call" && name !== undefined ? [`${entry.method} ${name}`] : [];
  });
}

describe("R9, R11: GCE has no machines for the first replica of a new cluster", () => {
  test(
    "the creation ends with what to do about it",
    async () => {
      exhaust("b");
      await bench.write({ zones: "b" });
      const { code, stdout, stderr } = await bench.startApply().ended;
      expect({ code, said: stdout + stderr }).toEqual({ code: 1, said: expect.stringContaining("another zone") });
      ip = await endpointIp(bench.cloud);
      expect(ip).toBeDefined();
    },
    patience,
  );

  test(
    "D2: in another zone, a verified plan shows that what was made is deleted first, and changes nothing",
    async () => {
      const { mark } = bench;
      const file = await bench.write({ zones: "c" });
      const verified = await bench.quorate(["plan", file, "--verify", "--format", "json"]);
      const stored = await bench.quorate(["plan", file, "--format", "json"]);
      const { digest, steps } = JSON.parse(verified.stdout);
      expect([verified.code, JSON.parse(stored.stdout).digest]).toEqual([2, digest]);
      expect(steps.map(({ title }: { readonly title: string }) => title).slice(0, 2)).toEqual([
        "Clean up after an interrupted creation of life-b",
        "Create the cluster with its first replica life-c in europe-west1-c",
      ]);
      const touched = steps[0].changes.map((change: { readonly address: string }) => change.address);
      expect(touched).toEqual([
        "google_compute_address.replica_life-b",
        "google_compute_disk.etcd_life-b",
        "google_compute_instance_group.zone_europe-west1-b",
      ]);
      expect(bench.journal(mark).filter(({ kind }) => kind === "call")).toEqual([]);
    },
    patience,
  );

  test(
    "a run that dies while it deletes that leaves the rest for the next one, which finds no machines either",
    async () => {
      const { mark } = bench;
      const held = bench.barrier.hold("after", (call) => call.method === "DELETE" && /\/disks\//.test(call.path));
      const run = bench.startApply();
      await run.until("the disk's deletion", () => held.call);
      await run.kill();
      held.cut();
      exhaust("c");
      expect(await bench.startApply().ended).toMatchObject({ code: 1 });
      expect(changes(mark).toSorted()).toEqual(
        ["DELETE life-b", "DELETE life-b-etcd", "DELETE life-europe-west1-b"].toSorted(),
      );
    },
    patience,
  );

  test(
    "under the same name in a third zone, it is created with a fresh disk and with the IP that was reserved at first",
    async () => {
      const wanted = { zones: "d", names: ["life-c"] };
      await bench.apply(wanted);
      expect(await restOf(bench.cloud)).toEqual(expectedRest("d", wanted));
      expect(await endpointIp(bench.cloud)).toBe(ip);
      const [plan, terraform] = await Promise.all([bench.quorate(["plan", "cluster.yaml"]), bench.terraformPlan()]);
      expect([plan.code, terraform.code]).toEqual([0, 0]);
      expect(judgeJournal(bench.journal(), { cluster: "life" })).toEqual({ moves: [], violations: [] });
    },
    patience,
  );
});
