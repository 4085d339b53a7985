import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { checkOut } from "../../scripts/release/check-out.ts";
import { startupScript } from "../../src/bootstrap/startup-script.ts";
import { seenBetween } from "../../src/rehearse/history.ts";
import type { Request } from "../../src/rehearse/request.ts";
import { agentOf } from "../../src/topology/agent.ts";
import { changedScript, crashingScript, programWith } from "../kit/agent-variants.ts";
import { canMakeNamespaces } from "../kit/local-cloud/namespace-cloud.ts";
import { ControlPlaneLab, patience } from "./control-plane-lab.ts";
import { flawless, historyFlaws } from "./history-flaws.ts";
import { inside } from "./inside.ts";

const wanted = {
  zones: "bcd",
  podNetwork: "flannel",
  pools: { general: { size: 1, zones: ["europe-west1-b"] } },
} as const;
const replicas = ["life-b", "life-c", "life-d"];

// Without root there are no namespaces.
(canMakeNamespaces ? describe : describe.skip)("C14: agents on real machines, while clients write", () => {
  let lab: ControlPlaneLab;
  let folder: string;

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "quorate-agents-"));
    await checkOut("5a9b878c", join(folder, "released"));
    lab = await ControlPlaneLab.open("machines");
    lab.bench.tolerateRateLimit();
    await lab.bench.write({ zones: wanted.zones });
    // That release reads guest attributes faster than Google allows.
    lab.bench.cloud.limitQueries(false);
    await succeeds(join(folder, "released/src/cli.ts"));
    lab.bench.cloud.limitQueries(true);
    await lab.clients.start();
    await lab.bench.write(wanted);
  }, patience);
  afterAll(async () => {
    await lab?.close();
    await rm(folder, { recursive: true, force: true });
  }, patience);

  const apply = (program: string) =>
    lab.bench.startOther(program, ["apply", "cluster.yaml", "--yes", "--gate-timeout", "300"], patience);
  const succeeds = async (program: string) => {
    const { code, stdout, stderr } = await apply(program).ended;
    expect(code === 0 ? "" : `exit code ${code}: ${stdout}${stderr}`).toBe("");
  };
  const agents = () => Promise.all(replicas.map(async (name) => (await lab.report(name))["agent"]));
  const nodes = (field: string) =>
    lab.clients.kubectl(
      "get",
      "nodes",
      "--selector=quorate.dev/pool",
      `--output=jsonpath={.items[*].metadata.${field}}`,
    );
  const nodeAgents = () => nodes("labels.quorate\\.dev/agent");
  const failedSince = (from: number) => seenBetween(lab.clients.history, from, Date.now()).failed;

  /** Returns each instance's boot, with the IDs of the processes that no update may restart. */
  async function processes(): Promise<string[]> {
    const script = "pgrep --list-name 'etcd|kube-apiserver|kube-controller|kube-scheduler|kubelet|^containerd$'";
    const node = (await nodes("name")).split(" ");
    return Promise.all([...replicas, ...node].map(async (name) => inside(lab.place, await lab.instance(name), script)));
  }

  test(
    "R20: a cluster of 5a9b878c gets today's agent by a rolling restart, and then add-ons and a pool, although a run is killed",
    async () => {
      expect(await agents()).toEqual([undefined, undefined, undefined]);
      const from = Date.now();
      const stop = lab.bench.barrier.hold("after", ({ path }) => /life-b\/stop\b/.test(path));
      const killed = lab.start("apply", "cluster.yaml");
      await killed.until("life-b is stopped", () => stop.call);
      await killed.kill();
      stop.cut();
      expect(killed.output).toMatch(/cannot\s+update/);
      await lab.quorate("apply", "cluster.yaml");
      expect(await agents()).toEqual(replicas.map(() => agentOf(startupScript())));
      await lab.until("the new node names its agent", async () => (await nodeAgents()) === agentOf(startupScript()));
      // etcd drops the writes that arrive while it transfers leadership. Agents report a new leader within seconds.
      const moves = lab.bench.journal().filter((entry) => entry.kind === "driver" && entry.event === "leader-moved");
      const isDropped = ({ kind, start }: Request) =>
        kind !== "get" && moves.some(({ at }) => start < at && at < start + 4000);
      expect(failedSince(from).filter((request) => !isDropped(request))).toEqual([]);
      expect(failedSince(from).length).toBeLessThanOrEqual(moves.length);
    },
    2 * patience,
  );

  test(
    "a changed agent reaches replicas and workers without a failed request or a restart, although a run is killed",
    async () => {
      const [from, before] = [Date.now(), await processes()];
      const changed = await programWith(changedScript(), join(folder, "changed"));
      const told = lab.bench.barrier.hold("after", ({ path }) => path.includes("life-c/setMetadata"));
      const killed = apply(changed);
      await killed.until("life-c is told", () => told.call);
      await killed.kill();
      told.cut();
      await succeeds(changed);
      expect(await agents()).toEqual(replicas.map(() => agentOf(changedScript())));
      expect(await nodeAgents()).toBe(agentOf(changedScript()));
      expect(await processes()).toEqual(before);
      expect(failedSince(from)).toEqual([]);
    },
    patience,
  );

  test(
    "a broken agent falls back on the first replica, and no run takes it further",
    async () => {
      const [from, before] = [Date.now(), await processes()];
      const broken = await programWith(crashingScript(), join(folder, "broken"));
      for (const _ of ["first", "again"]) {
        const { code, stdout, stderr } = await apply(broken).ended;
        expect([code, stdout + stderr]).toEqual([1, expect.stringMatching(/did\W+not\W+come\W+up\W+on\W+life-b/)]);
      }
      expect(await agents()).toEqual(replicas.map(() => agentOf(changedScript())));
      expect(await lab.lastBoot("life-c")).not.toContain(agentOf(crashingScript()));
      expect(await processes()).toEqual(before);
      expect(failedSince(from)).toEqual([]);
      const present = await lab.clients.stop();
      expect(await historyFlaws(lab.clients.history, present)).toEqual(flawless);
    },
    patience,
  );
});
