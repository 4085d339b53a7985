import { describe, expect, test } from "@jest/globals";
import type { TerraformJson } from "../../../src/constructs/synth.ts";
import { digest } from "../../../src/plan/digest.ts";
import type { DetailedStep } from "../../../src/plan/plan.ts";
import { driftLines } from "../../../src/report/phrase/drift-phrase.ts";
import { guard } from "../../../src/terraform/guard.ts";
import type { PlannedChange } from "../../../src/terraform/plan-json.ts";
import { driftOf } from "../../../src/workflow/drift/drift.ts";
import { narrowed } from "../../../src/workflow/drift/opened-rules.ts";
import { stack } from "../../kit/cluster/cluster-fixture.ts";
import { plannedChange } from "../../kit/terraform/planned-change.ts";

const instance = "google_compute_instance.replica_prod-b";
const firewall = "google_compute_firewall.etcd_peers";
const linesOf = (change: PlannedChange) => driftOf([change]).changes.flatMap(driftLines);

describe("drift is told by attribute, with is and should be", () => {
  test("only the attributes that differ are named", () => {
    const before = { name: "prod-api", check_interval_sec: 60, labels: { team: "a", zone: "b" } };
    const after = { name: "prod-api", check_interval_sec: 2, labels: { team: "c", zone: "b" } };
    const address = "google_compute_region_health_check.api";
    expect(linesOf(plannedChange(address, { before, after }))).toEqual([
      `${address}: check_interval_sec is 60, should be 2`,
      `${address}: labels.team is "a", should be "c"`,
    ]);
  });

  test("a resource that was deleted is gone, and is created anew where nothing is lost by that", () => {
    const gone = { actions: ["create"], before: null, after: { name: "x" } };
    expect(linesOf(plannedChange(firewall, gone))).toEqual([`${firewall} is missing`]);
    for (const address of ["google_compute_address.endpoint", "google_secret_manager_secret.ca", instance]) {
      const { changes, lasting } = driftOf([plannedChange(address, gone)]);
      expect(changes).toEqual([]);
      expect(lasting.join("\n")).toMatch(/is missing\n.*import it with Terraform/);
    }
  });

  test("no value of metadata that Quorate does not set is shown, and none that Terraform calls sensitive", () => {
    const metadata = plannedChange(instance, {
      before: { metadata: { "db-password": "hunter2", "enable-guest-attributes": "FALSE" } },
      after: { metadata: { "enable-guest-attributes": "TRUE" } },
    });
    expect(linesOf(metadata)).toEqual([
      `${instance}: metadata.db-password is "(not shown)", should be not set`,
      `${instance}: metadata.enable-guest-attributes is "FALSE", should be "TRUE"`,
    ]);
    const marked = plannedChange(firewall, {
      before: { description: "hunter2" },
      after: { description: "ours" },
      sensitive: ["description"],
    });
    expect(JSON.stringify(driftOf([metadata, marked]))).not.toMatch(/hunter2|ours/);
  });

  test("R12: what would stop an instance is set back by no step, and says what does it", () => {
    const { changes, lasting } = driftOf([
      plannedChange(instance, { before: { machine_type: "n2-standard-8" }, after: { machine_type: "e2-standard-4" } }),
    ]);
    expect(changes).toEqual([]);
    expect(lasting.join("\n")).toMatch(/machine_type is "n2-standard-8", should be "e2-standard-4"\n.*quorate replace/);
  });

  test("before the whole cluster is deleted, both are set back: nobody has to repair a cluster to delete it", () => {
    const gone = plannedChange("google_secret_manager_secret.ca", {
      actions: ["create"],
      before: null,
      after: { name: "x" },
    });
    const stops = plannedChange(instance, {
      before: { machine_type: "n2-standard-8" },
      after: { machine_type: "e2-standard-4" },
    });
    expect(driftOf([gone, stops], true)).toMatchObject({ changes: [{}, {}], lasting: [] });
    const foreign = plannedChange(firewall, { actions: ["delete"], before: {}, after: null });
    const replaced = plannedChange(instance, { actions: ["delete", "create"] });
    expect(driftOf([foreign, replaced], true).changes).toEqual([]);
  });

  test("what Quorate has not made is never deleted by it", () => {
    expect(driftOf([plannedChange(firewall, { actions: ["delete"], before: {}, after: null })]).changes).toEqual([]);
  });
});

describe("R8: the step that sets drift back allows the attributes that it names, and no others", () => {
  const metadata = (is: Record<string, string>) =>
    plannedChange(instance, { before: { metadata: { ours: "1", ...is } }, after: { metadata: { ours: "1" } } });
  const found = metadata({ "ssh-keys": "ada:…" });
  const { changes } = driftOf([found]);

  test("the same change passes; another key that came since does not", () => {
    expect(guard([found], changes)).toEqual([]);
    expect(guard([metadata({ "ssh-keys": "ada:…", more: "x" })], changes)).toMatchObject([{ path: "metadata.more" }]);
  });

  test("D4: removing another key is another plan", () => {
    const digestOf = (key: string) =>
      digest({ cluster: "prod", stack }, [
        { kind: "revert-drift", changes: driftOf([metadata({ [key]: "x" })]).changes } as unknown as DetailedStep,
      ]);
    expect(digestOf("ssh-keys")).not.toBe(digestOf("other"));
  });
});

test("a rule that was opened to the world is shown as it will be, though the provider's first plan leaves it open", () => {
  const opened = plannedChange("google_compute_firewall.ssh_iap", {
    before: { source_ranges: ["0.0.0.0/0"] },
    after: { source_ranges: ["0.0.0.0/0", "35.235.240.0/20"] },
  });
  const rule = (range: string) => ({ resource: { google_compute_firewall: { ssh_iap: { source_ranges: [range] } } } });
  const { changes } = driftOf(narrowed([opened], rule("35.235.240.0/20") as unknown as TerraformJson));
  expect(changes).toMatchObject([{ after: { source_ranges: ["35.235.240.0/20"] } }]);
  const second = { ...opened, before: opened.after, after: { source_ranges: ["35.235.240.0/20"] } };
  expect([...guard([opened], changes), ...guard([second], changes)]).toEqual([]);
  expect(narrowed([opened], rule("0.0.0.0/0") as unknown as TerraformJson)).toEqual([opened]);
});
