import { expect, test } from "@jest/globals";
import { parseDocument } from "yaml";
import { NEXT_KUBERNETES_VERSION } from "../../scripts/kubernetes/programs.ts";
import { ensureNextReleases } from "../../scripts/kubernetes/releases.ts";
import { ControlPlaneLab } from "../control-plane/control-plane-lab.ts";
import { reportedBackup } from "../control-plane/restore/first-backup.ts";
import { untilKubeletsRun } from "../control-plane/upgrade/upgrades.ts";
import { fields, untilReady } from "../control-plane/workloads/reach.ts";
import { readmeCluster } from "../control-plane/workloads/readme-cluster.ts";
import { backupBucket } from "../kit/local-cloud/backups.ts";
import { exclusions } from "./exclusions.ts";
import type { Result } from "./ginkgo-report.ts";
import { runConformance } from "./run-conformance.ts";

const log = (line: string) => void process.stderr.write(`${line}\n`);
const file = parseDocument(readmeCluster());
const apply = async (lab: ControlPlaneLab) => log(await lab.quorate("apply", await lab.bench.write(String(file))));

/** What the cluster can go through before the tests. `QUORATE_AFTER=upgrade,restore` selects, in that order. */
const changes: Record<string, (lab: ControlPlaneLab) => Promise<void>> = {
  async upgrade(lab) {
    file.setIn(["spec", "kubernetesVersion"], NEXT_KUBERNETES_VERSION);
    await apply(lab);
    await untilKubeletsRun(lab, NEXT_KUBERNETES_VERSION);
  },
  async restore(lab) {
    file.setIn(["spec", "etcd", "backup", "bucket"], backupBucket);
    await apply(lab);
    log(await lab.quorate("restore", "cluster.yaml", await reportedBackup(lab, "prod-b")));
  },
};

async function runOnNewCluster(): Promise<readonly Result[]> {
  const before = (process.env["QUORATE_AFTER"] ?? "").split(",").filter(Boolean);
  expect(Object.keys(changes)).toEqual(expect.arrayContaining(before));
  const releases = before.includes("upgrade") ? await ensureNextReleases({ log }) : undefined;
  const lab = await ControlPlaneLab.open("machines", [], undefined, releases);
  try {
    await apply(lab);
    for (const change of before) await changes[change]?.(lab);
    await lab.until(
      "the Nodes of replaced pools are gone",
      async () => (await fields(lab, "metadata.name", "nodes")).length === 6,
    );
    await untilReady(lab, 6, "nodes");
    return await runConformance(lab, process.env["QUORATE_FOCUS"]);
  } finally {
    await lab.close();
  }
}

// The suite runs while this file loads, because Jest needs the names of all tests before it runs the first.
for (const { name, failure } of await runOnNewCluster()) test(`C15: ${name}`, () => expect(failure).toBeUndefined());
for (const [name, reason] of Object.entries(exclusions)) test.skip(`C15: ${name}: ${reason}`, () => {});
