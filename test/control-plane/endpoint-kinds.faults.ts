import type { ChildProcess } from "node:child_process";
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { connectAgain, cutOff } from "../../src/local-cloud/namespaces/cut-off.ts";
import type { Wanted } from "../kit/cluster/cluster-text.ts";
import { canMakeNamespaces } from "../kit/local-cloud/namespace-cloud.ts";
import { ControlPlaneLab, patience } from "./control-plane-lab.ts";
import { flawless, historyFlaws } from "./history-flaws.ts";
import { inside } from "./inside.ts";
import { ownBalancer, startOwnBalancer } from "./own-balancer.ts";
import { Phases } from "./phases.ts";

const names = ["life-b", "life-c", "life-d"];
/** Longer than etcd's election time and any load balancer's patience. */
const faultMs = 15_000;

// The same for each kind, so that people can compare them: docs/measurements.md. For virtual IPs see virtual-ip.faults.ts.
(canMakeNamespaces ? describe : describe.skip).each<[string, Omit<Wanted, "zones">]>([
  ["external", {}],
  ["internal", { internal: true }],
  ["unmanaged", { unmanaged: ownBalancer }],
])("B2: what clients of a real control plane notice through an endpoint of the kind %s", (kind, endpoint) => {
  const three = { zones: "bcd", ...endpoint };
  const phases = new Phases();
  let lab: ControlPlaneLab;
  let balancer: ChildProcess | undefined;

  beforeAll(async () => {
    lab = await ControlPlaneLab.open();
    await lab.apply(three);
    if (endpoint.unmanaged) balancer = await startOwnBalancer(lab);
    await lab.clients.start();
  }, patience);
  afterAll(async () => {
    process.stderr.write(`\n${kind}\n`);
    balancer?.kill("SIGKILL");
    await lab?.close(phases);
  }, patience);

  async function healthy(): Promise<void> {
    await lab.rest(three);
    await lab.until("three replicas are ready", async () => {
      const reports = await Promise.all(names.map((name) => lab.report(name)));
      return reports.every(({ apiReady, reached }) => apiReady === true && reached === true);
    });
  }

  test(
    "one replica fails in many ways, then all get new machines: nothing acknowledged is lost",
    async () => {
      const { place } = lab;
      const led = await lab.instance((await lab.leader()) ?? "life-b");
      await phases.measure("API server killed", async () => {
        await inside(place, led, "pkill -KILL kube-apiserver");
        await pause(faultMs);
      });
      await healthy();
      await phases.measure("API server halted for 15 s", async () => {
        await inside(place, led, "pkill -STOP kube-apiserver");
        await pause(faultMs);
        await inside(place, led, "pkill -CONT kube-apiserver || true");
      });
      await healthy();
      await phases.measure("replica cut off for 15 s", async () => {
        await cutOff(place, await lab.internalIp(led.name));
        await pause(faultMs);
        await connectAgain(place);
      });
      await healthy();
      await phases.measure("replica rebooted", async () => {
        await lab.restart(led.name);
        // Until then, the last report is from before.
        await pause(faultMs);
        await healthy();
      });
      await phases.measure("planned: all three restarted", () => lab.apply({ ...three, machineType: "e2-standard-8" }));
      const present = await lab.clients.stop();
      expect(await historyFlaws(lab.clients.history, present)).toEqual(flawless);
    },
    patience,
  );
});
