import { afterEach, beforeEach, describe, expect, test } from "@jest/globals";
import { replicaNames, type Wanted } from "../kit/cluster/cluster-text.ts";
import { endpointIp } from "../kit/journal/inventory.ts";
import { canMakeNamespaces } from "../kit/local-cloud/namespace-cloud.ts";
import { applyPlainly } from "../kit/run/plain-terraform.ts";
import { ControlPlaneLab, patience } from "./control-plane-lab.ts";
import { inside } from "./inside.ts";

(canMakeNamespaces ? describe : describe.skip)("D8: one plain `terraform apply` creates a real control plane", () => {
  let lab: ControlPlaneLab;

  beforeEach(async () => {
    lab = await ControlPlaneLab.open();
  }, patience);
  afterEach(() => lab?.close(), patience);

  /** Waits for all replicas, writes through the endpoint, lets Quorate take over, and reads again. */
  async function useAndTakeOver(wanted: Wanted): Promise<void> {
    const names = replicaNames("life", wanted.zones);
    await lab.rest(wanted);
    await lab.until("all replicas have finished their boot", async () => {
      const consoles = await Promise.all(names.map((name) => lab.lastBoot(name)));
      return consoles.every((text) => text.includes("of cluster life is up"));
    });
    await lab.until("Quorate sees a healthy cluster", async () => {
      return (await lab.bench.quorate(["status", "cluster.yaml"])).code === 0;
    });
    const nodes = await lab.clients.kubectl("get", "nodes", "--output=name");
    expect(nodes.split("\n")).toEqual(names.map((name) => `node/${name}`));
    await lab.clients.kubectl("create", "configmap", "before-handover");

    await lab.apply(wanted);
    expect(await lab.clients.kubectl("get", "configmap", "before-handover", "--output=name")).toBe(
      "configmap/before-handover",
    );
    expect(await applyPlainly(lab.bench, wanted, "--existing")).toContain("0 added, 0 changed, 0 destroyed");
  }

  test(
    "B4: three replicas, which join while their own endpoint leads back to themselves",
    async () => {
      const wanted = { zones: "bcd" };
      await applyPlainly(lab.bench, wanted);
      const route = `ip route get ${await endpointIp(lab.bench.cloud)}`;
      for (const name of ["life-c", "life-d"]) {
        const instance = await lab.instance(name);
        await lab.until(`${name} answers at the endpoint's IP itself`, async () =>
          (await inside(lab.place, instance, route)).startsWith("local "),
        );
        expect(await lab.joins(name)).toBe(false);
      }
      await useAndTakeOver(wanted);
    },
    patience,
  );

  test(
    "external etcd behind an internal load balancer",
    async () => {
      const wanted = { zones: "bc", nodes: "bcd", internal: true };
      await applyPlainly(lab.bench, wanted);
      await useAndTakeOver(wanted);
    },
    patience,
  );
});
