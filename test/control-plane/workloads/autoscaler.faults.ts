import { createHash } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { buildOnce } from "../../../scripts/go/build-once.ts";
import { debianImage } from "../../../scripts/machine-image/container-images.ts";
import { autoscaler } from "../../../src/topology/workloads/autoscaling.ts";
import { region } from "../../kit/cluster/cluster-text.ts";
import { gcloudFolder } from "../../kit/gcloud/find-gcloud.ts";
import { inventory } from "../../kit/journal/inventory.ts";
import { canMakeNamespaces } from "../../kit/local-cloud/namespace-cloud.ts";
import { ControlPlaneLab, patience } from "../control-plane-lab.ts";
import { grantRights } from "./grants.ts";
import { fields, untilReady, webServer } from "./reach.ts";

/** The path of a statically linked cluster-autoscaler 1.36. */
const program = process.env["QUORATE_CLUSTER_AUTOSCALER"];
const zones = [..."bcd"].map((letter) => `${region}-${letter}`);
const machineType = "e2-standard-2";
const itsPods = ["--namespace=kube-system", `--selector=app.kubernetes.io/name=${autoscaler}`];
const workers = ["nodes", "--selector=quorate.dev/pool=batch"];
/** The only change to the manifests: both default to ten minutes. */
const shorterDelays = ["--scale-down-delay-after-add=20s", "--scale-down-unneeded-time=20s"];
/** It fails to scale while a node boots: https://github.com/kubernetes/autoscaler/issues/10140 */
const knownBug = /template-node-for-\S+-upcoming-\d+"?: wrong id/;

/** Returns a folder with a copy of the program. The folder is named after its content, because the machine image's cache key has paths. */
async function folderWith(path: string): Promise<string> {
  const content = await readFile(path);
  return buildOnce({
    what: "a copy of the autoscaler",
    kind: autoscaler,
    inputs: createHash("sha256").update(content).digest("hex"),
    log: () => {},
    build: (draft) => writeFile(join(draft, autoscaler), content, { mode: 0o755 }),
  });
}

(program && canMakeNamespaces && gcloudFolder ? describe : describe.skip)("C2: the real cluster autoscaler", () => {
  let lab: ControlPlaneLab;

  beforeAll(async () => {
    lab = await ControlPlaneLab.open("machines", [await folderWith(program ?? "")]);
    const batch = { zones, autoscale: { min: 0, max: 9 }, labels: { work: "batch" }, taints: ["batch:NoSchedule"] };
    await lab.quorate(
      "apply",
      await lab.bench.write({ zones: "b", podNetwork: "flannel", pools: { batch }, nodesMachineType: machineType }),
    );
    await lab.changeMetadata("life-b", "quorate-addons", (manifests) =>
      JSON.stringify(
        JSON.parse(manifests, (key, value) =>
          key === "command" && value[0] === `/${autoscaler}` ? [...value, ...shorterDelays] : value,
        ),
      ),
    );
  }, 2 * patience);
  afterAll(async () => {
    if (lab !== undefined) process.stderr.write(`${await itsLog().catch(String)}\n`);
    await lab?.close();
  }, patience);

  const kubectl = (...words: readonly string[]) => lab.clients.kubectl(...words);
  const itsLog = () => kubectl("logs", ...itsPods, "--tail=-1");
  const zonesOfWorkers = async () =>
    (await fields(lab, "metadata.labels.topology\\.kubernetes\\.io/zone", ...workers)).sort();
  const instances = async () => (await inventory(lab.bench.cloud)).filter((each) => each.startsWith("instances/"));
  /** The host port gives each pod a node of its own. */
  const deploy = (name: string, replicas: number, placement: object) => {
    const ports = [{ containerPort: 8080, hostPort: 8080 }];
    const spec = { containers: [{ name, image: debianImage, args: webServer, ports }], ...placement };
    const labels = { app: name };
    return lab.clients.apply([
      {
        apiVersion: "apps/v1",
        kind: "Deployment",
        metadata: { name },
        spec: { replicas, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
      },
    ]);
  };
  const runJobs = async (count: number) => {
    const nodeSelector = { work: "batch", "node.kubernetes.io/instance-type": machineType };
    await deploy("jobs", count, { nodeSelector, tolerations: [{ key: "batch", operator: "Exists" }] });
    await untilReady(lab, count, "pods", "--selector=app=jobs");
  };

  test(
    "starts after the commands that doctor prints, and adds no node for a pod that does not tolerate the pool's taint",
    async () => {
      await grantRights(lab);
      await deploy("intolerant", 1, {});
      await lab.until("it declines to scale up", async () =>
        (await kubectl("get", "events", "--field-selector=reason=NotTriggerScaleUp")).includes("untolerated taint"),
      );
      expect(await instances()).toEqual(["instances/life-b"]);
    },
    patience,
  );

  test(
    "writes a status in which the replica finds all groups able to scale",
    async () => {
      await lab.until(
        "it is reported",
        async () => Object.keys((await lab.report("life-b"))["autoscaler"] ?? {}).length > 0,
      );
      expect((await lab.report("life-b"))["autoscaler"]).toEqual({ "batch-b": true, "batch-c": true, "batch-d": true });
    },
    patience,
  );

  test(
    "scales up from zero, and balances zones that have nodes with zones that have none",
    async () => {
      await runJobs(1);
      expect(await zonesOfWorkers()).toHaveLength(1);
      await runJobs(3);
      expect(await zonesOfWorkers()).toEqual(zones);
    },
    patience,
  );

  test(
    "scales down to zero, and the Nodes go with their instances",
    async () => {
      await runJobs(0);
      await lab.until("only the replica is left", async () => (await instances()).length === 1);
      await lab.until("the Nodes are gone", async () => (await zonesOfWorkers()).length === 0);
    },
    patience,
  );

  test("has logged no error except its known one, and has never restarted", async () => {
    const errors = (await itsLog()).split("\n").filter((line) => /^[EF]\d{4} |forbidden/i.test(line));
    expect(errors.filter((line) => !knownBug.test(line))).toEqual([]);
    expect(await fields(lab, "status.containerStatuses[*].restartCount", "pods", ...itsPods)).toEqual(["0"]);
  });
});
