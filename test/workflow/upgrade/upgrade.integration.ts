import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { judgeJournal } from "../../kit/journal/journal-oracle.ts";
import { backupBucket } from "../../kit/local-cloud/backups.ts";
import { killAfterEach } from "../../kit/run/kill-after-each.ts";
import { patience, Workbench } from "../../kit/run/workbench.ts";

const wanted = {
  zones: "bcd",
  backupBucket,
  podNetwork: "flannel",
  pools: { web: { size: 1, zones: ["europe-west1-b"] } },
} as const;
const apply = (seconds = "60") => ["apply", "cluster.yaml", "--yes", "--gate-timeout", seconds];
let bench: Workbench;
let created: number;

beforeAll(async () => {
  bench = await Workbench.open();
  await bench.apply(wanted);
  created = bench.mark;
}, patience);
afterAll(() => bench.close());

const upgrade = (...words: readonly string[]) => bench.quorate(["upgrade", "cluster.yaml", ...words]);
const file = () => readFile(join(bench.directory, "cluster.yaml"), "utf8");
const running = () =>
  [..."bcd"].map((zone) => JSON.parse(bench.cloud.guestAttributes(`life-${zone}`)["quorate/status"] ?? "").versions);

test(
  "C8: a release that cannot be downloaded stops at the first replica, however often it is applied, and can be reverted",
  async () => {
    await bench.write({ ...wanted, kubernetesVersion: "1.37.99" });
    for (const _ of ["first", "again"]) {
      const { code, stdout, stderr } = await bench.quorate(apply("3"));
      expect([code, stdout + stderr]).toEqual([
        1,
        expect.stringMatching(/life-b\s+does\s+not\s+run\s+1\.37\.99\s+yet\s+\(1\.37\.99\s+cannot/),
      ]);
    }
    const { stdout } = await bench.quorate(["status", "cluster.yaml"]);
    expect(stdout).toMatch(/1\.37\.99\s+cannot\s+be\s+downloaded/);
    expect((await upgrade("1.36", "--dry-run")).stdout).toContain("+  kubernetesVersion: 1.36.3");
    await bench.apply(wanted);
    expect(running()).toMatchObject(Array(3).fill({ controlPlane: "1.36.3" }));
  },
  patience,
);

test(
  "`quorate upgrade` asks the cluster, and leaves the file alone if it refuses",
  async () => {
    const before = await file();
    expect(await upgrade("1.35")).toMatchObject({ code: 1, stderr: expect.stringContaining("Q051") });
    expect(await upgrade("1.37", "--dry-run")).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("+  emulatedVersion: 1.36.3"),
    });
    expect(await file()).toBe(before);
    expect(await upgrade("1.37", "--commit")).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/no way back.*reports nothing/s),
    });
  },
  patience,
);

test(
  "R11: killed in every step, the upgrade continues to its end",
  async () => {
    const killed = await killAfterEach(
      bench,
      apply(),
      /setMetadata|(POST|DELETE) \S+\/instanceGroupManagers(?!.*list)/,
      30,
    );
    // Each replica is drained, restarted and added again. The last one stays drained, and gets its kubelet first.
    expect(killed.slice(0, 12)).toEqual([..."bbbcccddddbc"].map((zone) => `life-${zone}/setMetadata`));
    expect(killed.filter((call) => !call.endsWith("setMetadata")).length).toBeGreaterThanOrEqual(2);
    expect(running()).toEqual(Array(3).fill({ controlPlane: "1.37.3", kubelet: "1.37.3", etcd: "3.6.16" }));
    expect(judgeJournal(bench.journal(), { cluster: "life", created }).violations).toEqual([]);
    expect(await bench.quorate(["plan", "cluster.yaml", "--verify"])).toMatchObject({ code: 0 });
  },
  2 * patience,
);
