import { afterEach, beforeEach, expect, test } from "@jest/globals";
import { ControlPlaneLab, patience } from "../control-plane/control-plane-lab.ts";
import { project, type Wanted } from "../kit/cluster/cluster-text.ts";
import { ask, expectedRest, restOf } from "../kit/journal/inventory.ts";
import { applyPlainly } from "../kit/run/plain-terraform.ts";

let lab: ControlPlaneLab;

beforeEach(async () => {
  lab = await ControlPlaneLab.open("simulation");
}, patience);
afterEach(() => lab.close());

/** Returns the roles that anybody has on the secret with the cluster's CA. */
async function rolesOnKeys(): Promise<string[]> {
  const { bindings = [] } = await ask(lab.bench.cloud, `/v1/projects/${project}/secrets/life-ca:getIamPolicy`);
  return (bindings as { role: string }[]).map(({ role }) => role).sort();
}

const creationRoles = ["roles/secretmanager.secretAccessor", "roles/secretmanager.secretVersionAdder"];
const pools = { general: 2, burst: { autoscale: { min: 1, max: 3 } } };

test.each<[string, Wanted]>([
  ["pools and add-ons", { zones: "bcd", podNetwork: "flannel", metricsServer: true, pools }],
  ["external etcd and an internal endpoint", { zones: "bc", nodes: "bcd", internal: true }],
  ["a virtual IP", { zones: "bcd", virtualIp: true }],
  ["an unmanaged endpoint", { zones: "bcd", unmanaged: true }],
])(
  "D8: one plain `terraform apply` creates a cluster with %s, and `quorate apply` takes it over",
  async (_, wanted) => {
    const { bench } = lab;
    await applyPlainly(bench, wanted);
    const { inventory: __, ...expected } = expectedRest(wanted.zones, wanted);
    await lab.until("the cluster is healthy", async () => (await bench.quorate(["status", "cluster.yaml"])).code === 0);
    expect(await restOf(bench.cloud)).toMatchObject(expected);
    expect(await rolesOnKeys()).toEqual(creationRoles);

    expect(await bench.apply(wanted)).toContain("Step 2 of 2: Remove the replicas' permission to read");
    expect(await rolesOnKeys()).toEqual([]);
    expect(await applyPlainly(bench, wanted, "--existing")).toContain("0 added, 0 changed, 0 destroyed");
  },
  patience,
);

test(
  "on a cluster that exists, the output only grants permissions and labels disks; `--existing` undoes that",
  async () => {
    const { bench } = lab;
    const wanted = { zones: "b" };
    await bench.apply(wanted);
    const { mark } = bench;
    await applyPlainly(bench, wanted);
    const writes = bench.journal(mark).flatMap((entry) => (entry.kind === "call" ? [entry.path] : []));
    const others = writes.filter((path) => !/storage\/v1|:setIamPolicy|life-b-etcd\/setLabels/.test(path));
    expect(others).toEqual([]);
    expect(await rolesOnKeys()).toEqual(creationRoles);

    await applyPlainly(bench, wanted, "--existing");
    expect(await rolesOnKeys()).toEqual([]);
    expect(await bench.quorate(["plan", "cluster.yaml", "--verify"])).toMatchObject({ code: 0 });
  },
  patience,
);
