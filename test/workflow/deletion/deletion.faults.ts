import { afterEach, beforeEach, expect, test } from "@jest/globals";
import type { DriverFactory, DriverHost } from "../../../src/local-cloud/driver.ts";
import { simulatedDriver } from "../../../src/local-cloud/simulation/simulated-driver.ts";
import { project, type Wanted } from "../../kit/cluster/cluster-text.ts";
import { ask, carryOut, compute, inventory } from "../../kit/journal/inventory.ts";
import type { PassingCall } from "../../kit/run/barrier.ts";
import { patience, Workbench } from "../../kit/run/workbench.ts";
import { balancer, deletion, inRegion, inZone, makeBalancer, makeVolume, volumes } from "./made.ts";

const wanted: Wanted = { zones: "b", pools: { general: 1 }, podNetwork: "flannel", cloudAddOns: true };
const withVolumes = [...deletion, "--with-volumes"];
let bench: Workbench;
/** Those whose load balancers the controller has not deleted yet. */
let services: string[];

/** A simulation whose controller has its grant. */
const granted: DriverFactory = (host, saved) => {
  const writeGuestAttribute: DriverHost["writeGuestAttribute"] = (machine, path, text) => {
    const report = JSON.parse(text);
    const more = { granted: ["cloud-controller-manager"], balancers: report.balancers && services };
    host.writeGuestAttribute(machine, path, JSON.stringify({ ...report, ...more }));
  };
  return simulatedDriver()({ ...host, writeGuestAttribute }, saved);
};

beforeEach(async () => {
  services = ["shop/web"];
  bench = await Workbench.open({ driver: () => granted });
  await bench.write(wanted);
  await makeVolume(bench, "pvc-1");
}, 900_000);
afterEach(() => bench.close());

async function deleteUntil(when: "before" | "after", strikes: (call: PassingCall) => boolean) {
  const held = bench.barrier.hold(when, strikes);
  const run = bench.start(withVolumes);
  await run.until("the call", () => held.call);
  return { held, run };
}

async function deleteAndDie(...moment: Parameters<typeof deleteUntil>): Promise<void> {
  const { held, run } = await deleteUntil(...moment);
  await run.kill();
  held.cut();
}

const attach = (instance: string | undefined) =>
  carryOut(bench.cloud, `${inZone}/${instance}/attachDisk`, { source: `projects/${project}/${inZone}/disks/pvc-1` });

test(
  "A4, R11: nothing goes before the load balancers, also after a kill; then all does, with a node's volume",
  async () => {
    await bench.apply(wanted);
    await makeBalancer(bench);
    const all = await inventory(bench.cloud);
    await attach(all.find((each) => each.startsWith("instances/life-general")));
    await deleteAndDie("after", ({ path }) => path.includes("/setMetadata"));
    expect(await bench.quorate([...withVolumes, "--gate-timeout", "1"])).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/gate-timeout.*--keep-balancers/s),
    });
    expect(await inventory(bench.cloud)).toEqual(all);

    for (const kind of ["forwardingRules", "targetPools"])
      await ask(bench.cloud, compute(`${inRegion}/${kind}/${balancer}`), "DELETE");
    services = [];
    expect(await bench.quorate(withVolumes)).toMatchObject({ code: 0, stdout: expect.not.stringContaining("money") });
    expect(await inventory(bench.cloud)).toEqual([]);
  },
  patience,
);

test.each(["is dead", "has a controller that fails"])(
  "A4: a cluster that %s is deleted, and what is left is named",
  async (how) => {
    await bench.apply(wanted);
    await makeBalancer(bench);
    if (how === "is dead") await carryOut(bench.cloud, `${inZone}/instances/life-b/stop`);
    const ended = await bench.quorate(how === "is dead" ? deletion : [...deletion, "--keep-balancers"]);
    expect(ended).toMatchObject({ code: 0, stdout: expect.stringMatching(/Q130.*Q131/s) });
    expect(await inventory(bench.cloud)).toEqual(["disks/pvc-1", `forwardingRules/${balancer}`]);
    for (const command of ["disks delete pvc-1", `forwarding-rules delete ${balancer}`])
      expect(ended.stdout).toContain(`\n  gcloud compute ${command} --project=${project}`);
  },
  patience,
);

test(
  "R7, R11: a volume that a killed run has imported is deleted only if the option is given again",
  async () => {
    await deleteAndDie("before", ({ method, path }) => method === "DELETE" && path.includes("/disks/pvc-1"));
    expect(await bench.quorate(deletion)).toMatchObject({ code: 0, stdout: expect.stringContaining("Q130") });
    expect(await volumes(bench)).toEqual(["pvc-1"]);
    expect(await bench.quorate(withVolumes)).toMatchObject({ code: 0 });
    expect(await volumes(bench)).toEqual([]);
  },
  patience,
);

/** Comes after the lists of disks. */
const listsPools = ({ path }: PassingCall) => path.endsWith("/targetPools");

test(
  "R8: a volume that is made after the plan is kept, and named",
  async () => {
    const { held, run } = await deleteUntil("before", listsPools);
    await makeVolume(bench, "pvc-2");
    held.letGo();
    expect(await run.ended).toMatchObject({ code: 0, stdout: expect.stringContaining("disks delete pvc-2") });
    expect(await volumes(bench)).toEqual(["pvc-2"]);
  },
  patience,
);

test(
  "R8: a volume that somebody attaches after the plan is not taken from them",
  async () => {
    await bench.apply({ name: "other", zones: "b" });
    await bench.write(wanted);
    const { held, run } = await deleteUntil("before", listsPools);
    await attach("instances/other-b");
    held.letGo();
    expect(await run.ended).toMatchObject({ code: 1, stderr: expect.stringContaining("would be detached") });
    expect(await volumes(bench)).toEqual(["pvc-1"]);
  },
  patience,
);
