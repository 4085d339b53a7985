import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { connectAgain, cutOff } from "../../src/local-cloud/namespaces/cut-off.ts";
import { nodeNames, replicaNames, type Wanted } from "../kit/cluster/cluster-text.ts";
import { canMakeNamespaces } from "../kit/local-cloud/namespace-cloud.ts";
import { ControlPlaneLab, patience } from "./control-plane-lab.ts";
import { emptyDataDisk, fillDataDisk } from "./full-disk.ts";
import { flawless, historyFlaws } from "./history-flaws.ts";
import { Informers } from "./informers/informers.ts";
import { type Inhabitant, inside } from "./inside.ts";
import { Phases } from "./phases.ts";

/** Each survives the loss of any one instance. */
const topologies: readonly (Wanted & { readonly title: string })[] = [
  { title: "etcd beside the API servers", zones: "bcd" },
  { title: "etcd on nodes of its own", nodes: "bcd", zones: "bc" },
];
/** Longer than etcd's election time and the load balancer's patience. */
const faultMs = 15_000;

// docs/measurements.md compares what the two tables say.
(canMakeNamespaces ? describe : describe.skip).each(topologies)("B1: $title", ({ title: _, ...wanted }) => {
  const replicas = replicaNames("life", wanted.zones);
  const voters = wanted.nodes === undefined ? replicas : nodeNames("life", wanted.nodes);
  const phases = new Phases();
  let lab: ControlPlaneLab;
  let informers: Informers;

  beforeAll(async () => {
    lab = await ControlPlaneLab.open();
    await lab.apply(wanted);
    await lab.clients.start();
    informers = await Informers.start(lab.clients, 10);
  }, patience);
  afterAll(async () => {
    informers?.kill();
    await lab?.close(phases);
  }, patience);

  async function healthy(): Promise<void> {
    await lab.rest(wanted);
    await lab.until("all are healthy", async () => (await lab.bench.quorate(["status", "cluster.yaml"])).code === 0);
  }

  const run = (script: string) => (node: Inhabitant) => inside(lab.place, node, script);
  const die = async (names: readonly string[]) => names.forEach((name) => void lab.bench.cloud.kill(name));
  const rise = async (names: readonly string[]) => void (await Promise.all(names.map((name) => lab.restart(name))));
  /** All instances of the leader's zone. */
  const zoneOf = ({ name }: Inhabitant) =>
    [...new Set([...voters, ...replicas])].filter((other) => other.at(-1) === name.at(-1));
  /** The leader, and where etcd has nodes an API server of another zone. */
  const pairWith = ({ name }: Inhabitant) => [
    name,
    ...replicas.filter((other) => wanted.nodes !== undefined && other.at(-1) !== name.at(-1)).slice(0, 1),
  ];

  const faults: readonly [
    string,
    (leader: Inhabitant) => Promise<unknown>,
    (leader: Inhabitant) => Promise<unknown>,
  ][] = [
    ["etcd's leader killed", run("pkill -KILL etcd"), async () => undefined],
    ["etcd's leader halted", run("pkill -STOP etcd"), run("pkill -CONT etcd || true")],
    [
      "its instance cut off",
      async ({ name }) => cutOff(lab.place, await lab.internalIp(name)),
      () => connectAgain(lab.place),
    ],
    ["its data disk full", run(fillDataDisk), run(emptyDataDisk)],
    ["its instance rebooted", ({ name }) => lab.restart(name), async () => undefined],
    ["its instance lost, and an API server", (led) => die(pairWith(led)), (led) => rise(pairWith(led))],
    ["its zone lost", (led) => die(zoneOf(led)), (led) => rise(zoneOf(led))],
  ];

  test.each(faults)(
    "%s: the others go on",
    async (title, begin, end) => {
      await lab.until("somebody leads", async () => (await lab.leader()) !== null);
      const leader = await lab.instance((await lab.leader()) ?? "");
      await phases.measure(title, async () => {
        await begin(leader);
        await pause(faultMs);
        await end(leader);
      });
      await healthy();
    },
    patience,
  );

  test(
    "a member of etcd is replaced, then an API server",
    async () => {
      const replace = (name = "") => lab.quorate("replace", "cluster.yaml", name);
      await phases.measure("a member's instance replaced", async () => void (await replace(voters[1])));
      await phases.measure("an API server's instance replaced", async () => void (await replace(replicas[0])));
      await healthy();
    },
    patience,
  );

  (wanted.nodes === undefined ? test.skip : test)(
    "all API servers are lost: the one that is replaced brings the API back, from etcd alone",
    async () => {
      await die(replicas);
      await lab.until("nobody serves", async () => (await lab.bench.quorate(["status", "cluster.yaml"])).code === 3);
      await phases.measure(
        "all API servers lost, one replaced",
        async () => void (await lab.quorate("replace", "cluster.yaml", replicas[0] ?? "")),
      );
      await rise(replicas.slice(1));
      await healthy();
    },
    patience,
  );

  test(
    "nothing acknowledged is lost, nothing stale was read, and all watchers are up to date",
    async () => {
      const present = await lab.clients.stop();
      expect(await historyFlaws(lab.clients.history, present)).toEqual(flawless);
      const { events, stale } = await informers.stop();
      expect(stale).toEqual([]);
      expect(events).toBeGreaterThan(0);
    },
    patience,
  );
});
