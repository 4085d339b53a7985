import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { ask, compute, expectedRest, inventory, restOf } from "../kit/journal/inventory.ts";
import { patience, Workbench } from "../kit/run/workbench.ts";

const firewall = compute("global/firewalls/life-etcd-peers");
const clients = compute("global/firewalls/life-api");
const ssh = compute("global/firewalls/life-ssh-iap");
const keys = ["block-project-ssh-keys", "ssh-keys"];
let bench: Workbench;
let reviewed = "";

const file = ["cluster.yaml"];
const verified = () => bench.quorate(["plan", ...file, "--verify", "--details"]);

beforeAll(async () => {
  bench = await Workbench.open();
  await bench.apply({ zones: "b" });
  const plan = await bench.quorate(["plan", await bench.write({ zones: "bcd" }), "--format", "json"]);
  reviewed = JSON.parse(plan.stdout).digest;
  await changeMetadata((items) => [
    ...items.filter(({ key }) => !keys.includes(key)),
    { key: "block-project-ssh-keys", value: "FALSE" },
    { key: "ssh-keys", value: "ada:ssh-ed25519 AAAA" },
  ]);
  await ask(bench.cloud, firewall, "DELETE");
  await ask(bench.cloud, clients, "DELETE");
  await ask(bench.cloud, ssh, "PATCH", { sourceRanges: ["0.0.0.0/0"] });
}, patience);
afterAll(() => bench.close());

describe("R8: what was changed by hand is set back by a step that was reviewed, and by nothing else", () => {
  test(
    "a verified plan names each attribute, what it is and what it should be; values that nobody knows are not shown",
    async () => {
      const { code, stdout, stderr } = await verified();
      expect(stderr).not.toMatch(/error|warning/i);
      expect(code).toBe(2);
      expect(stdout).toContain("Revert changes made outside Quorate");
      expect(stdout).toMatch(/block-project-ssh-keys.*"FALSE" -> "TRUE"/);
      expect(stdout).toMatch(/ssh-keys.*\(not shown\)/);
      expect(stdout).not.toContain("AAAA");
      expect(stdout).toMatch(/google_compute_firewall\.etcd_peers will be created/);
    },
    patience,
  );

  test(
    "a plan that was reviewed before does not cover it: nothing is applied",
    async () => {
      const { mark } = bench;
      const { code, stderr } = await bench.quorate(["apply", ...file, "--plan", reviewed]);
      expect(stderr).toContain("[plan-changed]");
      expect(code).toBe(1);
      expect(bench.journal(mark).filter((entry) => entry.kind === "call" && entry.path.includes("/compute/"))).toEqual(
        [],
      );
    },
    patience,
  );

  test(
    "once accepted, it is set back first, and then the change is made",
    async () => {
      const said = await bench.apply({ zones: "bcd" });
      expect(said).toContain("Revert changes made outside Quorate");
      expect(await restOf(bench.cloud)).toEqual(expectedRest("bcd"));
      expect((await ask(bench.cloud, firewall))["name"]).toBe("life-etcd-peers");
      expect((await ask(bench.cloud, clients))["name"]).toBe("life-api");
      expect((await ask(bench.cloud, ssh))["sourceRanges"]).toEqual(["35.235.240.0/20"]);
      const items = await changeMetadata((all) => all);
      expect(items.filter(({ key }) => keys.includes(key))).toEqual([{ key: "block-project-ssh-keys", value: "TRUE" }]);
      expect(await bench.terraformPlan()).toMatchObject({ code: 0 });
    },
    patience,
  );

  test(
    "Q085: where all else is refused, it is set back, and the apply fails: the cluster is not as its file asks for",
    async () => {
      await ask(bench.cloud, firewall, "PATCH", { priority: 5 });
      await bench.write({ zones: "bcd", etcdDiskGb: 10 });
      const { code, stdout, stderr } = await bench.quorate(["apply", ...file, "--yes"]);
      expect(stdout).toContain("cannot shrink");
      expect(stderr).toContain("[refused]");
      expect(code).toBe(1);
      expect(await ask(bench.cloud, firewall)).toMatchObject({ priority: 1000 });
      await bench.write({ zones: "bcd" });
    },
    patience,
  );

  test(
    "a deletion does not wait for what no step can set back",
    async () => {
      await ask(bench.cloud, firewall, "PATCH", { sourceRanges: ["0.0.0.0/0"] });
      expect((await verified()).stderr).toContain("(Q068)");
      for (const gone of ["forwardingRules/life-api", "addresses/life-endpoint"])
        await ask(bench.cloud, compute(`regions/europe-west1/${gone}`), "DELETE");
      expect(await bench.quorate(["delete", ...file, "--yes"])).toMatchObject({ code: 0, stderr: "" });
      expect(await inventory(bench.cloud)).toEqual([]);
    },
    patience,
  );
});

/** Replaces life-b's metadata by what `change` makes of it. Answers with what was there. */
async function changeMetadata(change: (items: readonly Item[]) => readonly Item[]): Promise<readonly Item[]> {
  const instance = compute("zones/europe-west1-b/instances/life-b");
  const { metadata } = (await ask(bench.cloud, instance)) as { metadata: { fingerprint: string; items: Item[] } };
  const { fingerprint, items: before } = metadata;
  await ask(bench.cloud, `${instance}/setMetadata`, "POST", { fingerprint, items: change(before) });
  return before;
}

interface Item {
  readonly key: string;
  readonly value: string;
}
