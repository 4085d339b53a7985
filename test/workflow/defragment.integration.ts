import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { inventory } from "../kit/journal/inventory.ts";
import { patience, Workbench } from "../kit/run/workbench.ts";

const wanted = { zones: "bcd", monitoring: { install: false, allowedCidrs: ["10.8.0.0/24"] } };
let bench: Workbench;

beforeAll(async () => {
  bench = await Workbench.open();
  await bench.apply(wanted);
}, patience);
afterAll(() => bench.close());

test(
  "C6, D4: the reviewed defragmentation is applied, and leaves nothing to do",
  async () => {
    const review = await bench.quorate(["defragment", "cluster.yaml", "--dry-run", "--format=json"]);
    const { digest } = JSON.parse(review.stdout);
    const { code, stdout, stderr } = await bench.quorate(["defragment", "cluster.yaml", "--plan", digest]);
    expect([code, stdout + stderr]).toEqual([0, expect.stringContaining("Defragment etcd on life-b")]);
    expect((await bench.quorate(["plan", "cluster.yaml", "--verify"])).code).toBe(0);
  },
  patience,
);

test(
  "C6: without the key, the metrics port is closed again; members take a new quota",
  async () => {
    expect(await inventory(bench.cloud)).toContain("firewalls/life-metrics");
    await bench.apply({ zones: "bcd", etcdQuota: "2Gi" });
    const { stdout } = await bench.quorate(["status", "cluster.yaml", "--format=json"]);
    expect(stdout.match(/"quotaBytes": ?2147483648/g)).toHaveLength(3);
    expect(await inventory(bench.cloud)).not.toContain("firewalls/life-metrics");
  },
  patience,
);
