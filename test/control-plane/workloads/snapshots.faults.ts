import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { parse, parseDocument } from "yaml";
import { ensureCloudAddOns, ensureSnapshotPrograms } from "../../../scripts/kubernetes/programs.ts";
import { debianImage } from "../../../scripts/machine-image/container-images.ts";
import { snapshotCrds } from "../../../src/addons/persistent-disk/snapshot-crds.ts";
import { projectNumber } from "../../../src/local-cloud/identity/project-number.ts";
import { clusterText, region } from "../../kit/cluster/cluster-text.ts";
import { gcloudFolder } from "../../kit/gcloud/find-gcloud.ts";
import { ask, compute } from "../../kit/journal/inventory.ts";
import { canMakeNamespaces } from "../../kit/local-cloud/namespace-cloud.ts";
import { ControlPlaneLab, patience } from "../control-plane-lab.ts";
import { inside } from "../inside.ts";
import { offerChart } from "./chart.ts";
import { grantRights } from "./grants.ts";
import { fields, untilReady, webServer } from "./reach.ts";

const log = (line: string) => void process.stderr.write(`${line}\n`);
const charts = process.env["QUORATE_EXAMPLE_CHARTS"];
/** Reads a file of the project, with the lab's project number and cluster in place of the example's. */
const forLab = (path: string) =>
  readFileSync(path, "utf8").replaceAll("123456789012", projectNumber).replaceAll("cluster-velero", "cluster-life");

function clusterFile(addOns: object): string {
  const pools = { general: { size: 1, zones: [`${region}-b`] } };
  const file = parseDocument(clusterText({ zones: "b", podNetwork: "flannel", pools }));
  for (const [key, value] of Object.entries(addOns)) file.setIn(["spec", "addons", key], value);
  return String(file);
}

(canMakeNamespaces && gcloudFolder ? describe : describe.skip)("C7: snapshots of volumes, on real machines", () => {
  let lab: ControlPlaneLab;
  let programs: string;

  beforeAll(async () => {
    programs = await ensureSnapshotPrograms({ log });
    lab = await ControlPlaneLab.open("machines", [await ensureCloudAddOns({ log }), programs]);
    await lab.quorate("apply", await lab.bench.write(clusterFile({ volumeSnapshots: true })));
    const documented = /### Velero.*?```sh\n(.*?)```/s.exec(forLab("docs/workloads.md"))?.[1] ?? "false";
    await grantRights(lab, ...documented.replaceAll("\\\n", "").trim().split("\n"));
    // On GCE the guard does this. Here the metadata server is on the instance itself, and nothing is forwarded to it.
    for (const node of await fields(lab, "metadata.name", "nodes")) {
      const guard = "iptables -I INPUT -i cni0 -d 169.254.169.254 -p tcp --dport 80 -j DROP";
      await inside(lab.place, await lab.instance(node), guard);
    }
    const theirs = "--selector=app.kubernetes.io/name in (snapshot-controller,persistent-disk,persistent-disk-node)";
    await untilReady(lab, 3, "pods", "--namespace=kube-system", theirs);
    await kubectl("create", "namespace", "shop");
    await serve("orders");
    await kubectl("exec", "orders", "--", "sh", "-c", "echo three >orders; sync orders .");
  }, 3 * patience);
  afterAll(() => lab?.close(), patience);

  const kubectl = (...words: readonly string[]) => lab.clients.kubectl("--namespace=shop", ...words);
  const atGoogle = async () => ((await ask(lab.bench.cloud, compute("global/snapshots")))["items"] as unknown[]).length;
  const ordersOf = async (pod: string) => {
    await untilReady(lab, 1, "pods", "--namespace=shop", `--selector=app=${pod}`);
    return kubectl("exec", pod, "--", "cat", "orders");
  };
  /** Starts a pod with a claim of the same name. */
  async function serve(name: string, dataSource?: object): Promise<void> {
    const metadata = { name, namespace: "shop", labels: { app: name } };
    const claim = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "10Gi" } }, dataSource };
    const volumeMounts = [{ name, mountPath: "/data" }];
    const containers = [{ name, image: debianImage, args: webServer, workingDir: "/data", volumeMounts }];
    const volumes = [{ name, persistentVolumeClaim: { claimName: name } }];
    await lab.clients.apply([
      { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata, spec: claim },
      { apiVersion: "v1", kind: "Pod", metadata, spec: { containers, volumes } },
    ]);
    await untilReady(lab, 1, "pods", "--namespace=shop", `--selector=app=${name}`);
  }

  test("the CRDs have the names, fields and types of external-snapshotter's", async () => {
    const words = ["mod", "download", "-json", "github.com/kubernetes-csi/external-snapshotter/client/v8"];
    const { Dir } = JSON.parse(
      (await promisify(execFile)("go", words, { cwd: "scripts/kubernetes/snapshots" })).stdout,
    );
    const shape = (schema: unknown): unknown => {
      const { type, format, enum: values, properties = {} } = Object(schema);
      const own = Object.entries(properties).filter(
        ([name]) => !(name === "metadata" || /^(apiVersion|kind)$/.test(name)),
      );
      return { type, format, values, ...Object.fromEntries(own.map(([name, each]) => [name, shape(each)])) };
    };
    const facts = (crd: unknown) => {
      const { names, scope, versions } = Object(crd).spec;
      const [{ name, subresources, schema }] = versions;
      return [names.kind, names.shortNames, scope, name, subresources, shape(schema.openAPIV3Schema)];
    };
    for (const ours of snapshotCrds) {
      const file = `snapshot.storage.k8s.io_${ours.metadata.name.split(".")[0]}.yaml`;
      expect(facts(ours)).toEqual(facts(parse(readFileSync(join(Dir, "config/crd", file), "utf8"))));
    }
  });

  test(
    "a claim from the documented snapshot has the data of that moment, and the snapshot goes with its object",
    async () => {
      const snapshot = parse(/### Volume snapshots.*?```yaml\n(.*?)```/s.exec(forLab("docs/workloads.md"))?.[1] ?? "");
      await lab.clients.apply([{ ...snapshot, metadata: { ...snapshot.metadata, namespace: "shop" } }]);
      await lab.until("it is ready", async () => /monday +true/.test(await kubectl("get", "volumesnapshots")));
      await kubectl("exec", "orders", "--", "sh", "-c", "echo four >orders; sync orders");
      await serve("copy", { apiGroup: "snapshot.storage.k8s.io", kind: "VolumeSnapshot", name: "monday" });
      expect([await ordersOf("copy"), await atGoogle()]).toEqual(["three", 1]);
      await kubectl("delete", "pod/copy", "pvc/copy", "volumesnapshot/monday", "--wait=false");
      await lab.until("the snapshot is gone", async () => (await atGoogle()) === 0);
    },
    patience,
  );

  (charts ? test : test.skip)(
    "the Velero example backs up a namespace without a key, and brings it back with its volume",
    async () => {
      const [example] = parse(forLab("examples/charts/velero.yaml")).spec.addons.charts;
      // The only change to the values: the pod trusts the certificate that the lab has in place of Google's.
      example.values.extraVolumes.push({ name: "trust", hostPath: { path: "/etc/ssl/certs" } });
      example.values.extraVolumeMounts.push({ name: "trust", mountPath: "/etc/ssl/certs" });
      const { chart, version, digest } = await offerChart(lab, "life-b", join(charts ?? "", "velero"));
      const file = clusterFile({ volumeSnapshots: true, charts: [{ ...example, chart, version, digest }] });
      expect(await lab.quorate("apply", await lab.bench.write(file))).not.toContain("Q115");
      const velero = async (...words: readonly string[]) =>
        text((await lab.clients.run("timeout", "300", join(programs, "velero"), ...words, "--wait")).stdout);
      const phase = (kind: string) => fields(lab, "status.phase", `${kind}.velero.io`, "--namespace=velero");
      const before = await ordersOf("orders");
      try {
        await lab.until(
          "the bucket is available",
          async () => `${await phase("backupstoragelocations")}` === "Available",
        );
        log(await velero("backup", "create", "monday", "--include-namespaces", "shop"));
        expect([await phase("backups"), await atGoogle()]).toEqual([["Completed"], 1]);
        await kubectl("delete", "namespace", "shop", "--wait=false");
        await lab.until("its disks are gone", async () => (await fields(lab, "metadata.name", "pv")).length === 0);
        await lab.until("it is gone", async () => !(await kubectl("get", "namespaces")).includes("shop"));
        log(await velero("restore", "create", "--from-backup", "monday"));
        expect(await phase("restores")).toEqual(["Completed"]);
        expect(await ordersOf("orders")).toBe(before);
      } finally {
        log(
          (await kubectl("logs", "--namespace=velero", "deployment/velero")).match(/.*level=error.*\n/g)?.join("") ??
            "",
        );
      }
    },
    patience,
  );

  test("the controllers have never restarted, and were never refused by the API", async () => {
    const pods = [
      "--namespace=kube-system",
      "--selector=app.kubernetes.io/name in (snapshot-controller,persistent-disk)",
    ];
    const restarts = await fields(lab, "status.containerStatuses[*].restartCount", "pods", ...pods);
    expect(new Set(restarts)).toEqual(new Set(["0"]));
    expect(await kubectl("logs", ...pods, "--all-containers", "--tail=-1")).not.toMatch(/.*is forbidden.*/);
  });
});
