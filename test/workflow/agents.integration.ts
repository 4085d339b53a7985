import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { startupScript } from "../../src/bootstrap/startup-script.ts";
import { agentOf } from "../../src/topology/agent.ts";
import { programWith } from "../kit/agent-variants.ts";
import { scripts } from "../kit/cluster/agent-fixture.ts";
import { ask, compute, expectedRest, restOf } from "../kit/journal/inventory.ts";
import { judgeJournal } from "../kit/journal/journal-oracle.ts";
import { killAfterEach } from "../kit/run/kill-after-each.ts";
import { patience, Workbench } from "../kit/run/workbench.ts";

const wanted = {
  zones: "bcd",
  podNetwork: "flannel",
  pools: { web: { size: 2, zones: ["europe-west1-b", "europe-west1-c"] } },
} as const;
const apply = ["apply", "cluster.yaml", "--yes", "--gate-timeout", "60"];
const own = agentOf(startupScript());
let bench: Workbench;
let created: number;

beforeAll(async () => {
  bench = await Workbench.open();
  await bench.write(wanted);
  expect(await applyWith("legacy")).toMatchObject({ code: 0 });
  created = bench.mark;
}, patience);
afterAll(() => bench.close());

async function applyWith(release: keyof typeof scripts) {
  const program = await programWith(scripts[release], join(bench.directory, `${release}-${bench.mark}`));
  return bench.startOther(program, apply).ended;
}

/** Returns each instance's name, ID, last start and announced agent. */
async function instances() {
  const lists = await Promise.all(
    [..."bcd"].map((zone) => ask(bench.cloud, compute(`zones/europe-west1-${zone}/instances`))),
  );
  return lists
    .flatMap(({ items }) => Object(items))
    .map(({ name, id, lastStartTimestamp, metadata }) => ({
      life: [name, id, lastStartTimestamp].join(" "),
      agent: agentOf(metadata.items.find(({ key }: { key: string }) => key === "startup-script").value),
    }));
}

const status = async () => (await bench.quorate(["status", "cluster.yaml"])).stdout;

test(
  "R11, R20: legacy agents are replaced by a rolling restart, although the run is killed at each of its calls",
  async () => {
    expect(await status()).toMatch(/Agent +an old one that cannot update itself, on life-b, life-c, life-d/);
    const calls = await killAfterEach(bench, apply, /^POST .*\/instances\/life-.\/(stop|setMetadata|start)\b/);
    expect(calls.slice(0, 9)).toEqual(
      [..."bcd"].flatMap((zone) => ["stop", "setMetadata", "start"].map((verb) => `life-${zone}/${verb}`)),
    );
    expect((await instances()).map(({ agent }) => agent)).toEqual(Array(5).fill(own));
    const { inventory, ...members } = expectedRest("bcd");
    expect(await restOf(bench.cloud)).toEqual({ ...members, inventory: expect.arrayContaining([...inventory]) });
    expect(judgeJournal(bench.journal(), { cluster: "life", created }).violations).toEqual([]);
    expect(await status()).not.toContain("Agent");
  },
  patience,
);

test(
  "R20: an agent that does not come up stops the wave at its first instance, in every run",
  async () => {
    // The simulation cannot unpack this script, which has no archive.
    for (const _ of ["first", "again"]) {
      const { code, stdout, stderr } = await applyWith("new");
      expect([code, stdout + stderr]).toEqual([1, expect.stringMatching(/did\W+not\W+come\W+up\W+on\W+life-b/)]);
    }
    expect((await instances()).filter(({ agent }) => agent !== own)).toHaveLength(1);
    expect(await status()).toContain(`${own}, after a failed update, on life-b`);
    await bench.apply(wanted);
    expect(await status()).not.toContain("Agent");
  },
  patience,
);

test(
  "R11, C14: a new agent reaches replicas, running nodes and later nodes without a restart, although each step is killed",
  async () => {
    const before = await instances();
    const script = `${scripts.old}END_OF_ARCHIVE\n`;
    const earlier = await programWith(script, join(bench.directory, "earlier"));
    expect(await bench.startOther(earlier, apply).ended).toMatchObject({ code: 0 });
    expect(await instances()).toEqual(before.map(({ life }) => ({ life, agent: agentOf(script) })));
    const calls = await killAfterEach(bench, apply, /^POST .*\/setMetadata|^PATCH .*\/instanceGroupManagers\//);
    expect(calls).toEqual([...[..."bcd"].map((zone) => `life-${zone}/setMetadata`), "life-web-2-b", "life-web-2-c"]);
    expect(await instances()).toEqual(before);
    await bench.write({ ...wanted, pools: { web: { ...wanted.pools.web, size: 4 } } });
    expect(await bench.startOther(earlier, apply).ended).toMatchObject({ code: 0 });
    expect((await instances()).map(({ agent }) => agent)).toEqual(Array(7).fill(agentOf(script)));
    expect(await bench.terraformPlan()).toMatchObject({ code: 0 });
  },
  patience,
);
