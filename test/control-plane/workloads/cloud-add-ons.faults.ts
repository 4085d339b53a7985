import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { ensureCloudAddOns } from "../../../scripts/kubernetes/programs.ts";
import { debianImage } from "../../../scripts/machine-image/container-images.ts";
import { project, region } from "../../kit/cluster/cluster-text.ts";
import { gcloudFolder } from "../../kit/gcloud/find-gcloud.ts";
import { ask, compute, inventory } from "../../kit/journal/inventory.ts";
import { canMakeNamespaces } from "../../kit/local-cloud/namespace-cloud.ts";
import { ControlPlaneLab, patience } from "../control-plane-lab.ts";
import { inside } from "../inside.ts";
import { grantRights, missingGrants } from "./grants.ts";
import { curl, fields, untilReady, webServer } from "./reach.ts";

(canMakeNamespaces && gcloudFolder ? describe : describe.skip)("Google's own controllers, on real machines", () => {
  let lab: ControlPlaneLab;
  let applied: string;

  beforeAll(async () => {
    const programs = await ensureCloudAddOns({ log: (line) => process.stderr.write(`${line}\n`) });
    lab = await ControlPlaneLab.open("machines", [programs]);
    await ask(lab.bench.cloud, `/v1/projects/${project}/serviceAccounts`, "POST", { accountId: "shop-nodes" });
    const file = await lab.bench.write({
      zones: "b",
      podNetwork: "flannel",
      pools: { general: { size: 2, serviceAccount: "shop-nodes", zones: [`${region}-b`, `${region}-c`] } },

      cloudAddOns: true,
      // With options, API servers learn in another way which nodes may join.
      apiServer: { extraArgs: { "event-ttl": "2h" } },
    });
    applied = await lab.quorate("apply", file);
    // On GCE the guard does this. Here the metadata server is on the instance itself, and nothing is forwarded to it.
    await inside(
      lab.place,
      await lab.instance("life-b"),
      "iptables -I INPUT -i cni0 -d 169.254.169.254 -p tcp --dport 80 -j DROP",
    );
  }, 2 * patience);
  afterAll(() => lab?.close(), patience);

  const kubectl = (...words: readonly string[]) => lab.clients.kubectl(...words);
  const create = async (kind: string, metadata: object, spec: object) => {
    const path = join(lab.bench.directory, "object.json");
    await writeFile(path, JSON.stringify({ apiVersion: "v1", kind, metadata, spec }));
    await kubectl("create", "--filename", path);
  };
  const status = async () => (await lab.bench.quorate(["status", "cluster.yaml"])).stdout;
  const claim = (name: string, storageClassName?: string) =>
    create(
      "PersistentVolumeClaim",
      { name },
      { storageClassName, accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "10Gi" } } },
    );
  /** A pod that serves the files of the claim of its name. */
  const serve = async (name: string, zone: string) => {
    const volumeMounts = [{ name, mountPath: "/data" }];
    await create(
      "Pod",
      { name, labels: { app: name } },
      {
        nodeSelector: { "topology.kubernetes.io/zone": `${region}-${zone}` },
        containers: [{ name, image: debianImage, args: webServer, workingDir: "/data", volumeMounts }],
        volumes: [{ name, persistentVolumeClaim: { claimName: name } }],
      },
    );
    await untilReady(lab, 1, "pods", `--selector=app=${name}`);
  };
  const remove = async (kind: string, name: string) => {
    await kubectl("delete", kind, name, "--wait=false");
    await lab.until(
      `${kind} ${name} is gone`,
      async () => (await kubectl("get", kind, name, "--ignore-not-found")) === "",
    );
  };
  const expose = async (name: string, annotations: object) => {
    await create(
      "Service",
      { name, annotations },
      { type: "LoadBalancer", selector: { app: "shop" }, ports: [{ port: 80, targetPort: 8080 }] },
    );
    await lab.until(`${name} answers outside`, async () => {
      const ip = await kubectl("get", "service", name, "--output=jsonpath={.status.loadBalancer.ingress[0].ip}");
      return (
        ip !== "" && (await text((await lab.clients.run("env", ...curl, `http://${ip}/orders`)).stdout)) === "three\n"
      );
    });
  };
  const volumes = async () => (await inventory(lab.bench.cloud)).filter((each) => each.startsWith("disks/pvc-"));

  test(
    "C3: without grants they are off and said to be, and Nodes know their instances all the same",
    async () => {
      expect(applied).toContain("Q117");
      expect(await status()).toContain("persistent-disk is not ready: disabled until");
      expect(await fields(lab, "metadata.name", "daemonsets", "--namespace=kube-system")).toEqual([
        "coredns-replica",
        "kube-proxy",
      ]);
      const { items } = JSON.parse(await kubectl("get", "nodes", "--output=json"));
      expect(items).toHaveLength(3);
      for (const { metadata, spec, status } of items) {
        expect(spec.providerID).toBe(
          `gce://${project}/${metadata.labels["topology.kubernetes.io/zone"]}/${metadata.name}`,
        );
        expect(status.addresses).toContainEqual({ type: "InternalIP", address: await lab.internalIp(metadata.name) });
      }
    },
    patience,
  );

  test(
    "D12: after the commands that doctor prints, they start by themselves",
    async () => {
      await grantRights(lab);
      const theirs =
        "--selector=app.kubernetes.io/name in (cloud-controller-manager,persistent-disk,persistent-disk-node)";
      await untilReady(lab, 4, "pods", "--namespace=kube-system", theirs);
      await lab.until("all add-ons are ready", async () => /manager is ready.*disk is ready/s.test(await status()));
      expect(await missingGrants(lab)).toEqual([]);
    },
    patience,
  );

  test(
    "C7: a regional volume follows its pod to another zone",
    async () => {
      await claim("shop", "regional");
      await serve("shop", "b");
      await kubectl("exec", "shop", "--", "sh", "-c", "echo three >orders");
      await remove("pod", "shop");
      await serve("shop", "c");
      expect(await kubectl("exec", "shop", "--", "cat", "orders")).toBe("three");
    },
    patience,
  );

  test(
    "C7: a claim that names no class gets a disk, which grows and goes with it",
    async () => {
      await claim("notes");
      await serve("notes", "b");
      expect(await volumes()).toHaveLength(2);
      await kubectl("patch", "pvc", "notes", '--patch={"spec":{"resources":{"requests":{"storage":"12Gi"}}}}');
      await lab.until("it has grown", async () => (await fields(lab, "spec.capacity.storage", "pv")).includes("12Gi"));
      await remove("pod", "notes");
      await remove("pvc", "notes");
      await lab.until("its disk is gone", async () => (await volumes()).length === 1);
    },
    patience,
  );

  describe.each([
    ["external", {}],
    ["internal", { "networking.gke.io/load-balancer-type": "Internal" }],
  ])("C3: an %s load balancer", (name, annotations) => {
    test(
      "is made for a Service, serves, and goes with it",
      async () => {
        const before = await inventory(lab.bench.cloud);
        await expose(name, annotations);
        await remove("service", name);
        expect(await inventory(lab.bench.cloud)).toEqual(before);
        await expose(name, annotations);
      },
      patience,
    );
  });

  test("none of their containers has had to start again", async () => {
    const restarts = await fields(
      lab,
      "status.containerStatuses[*].restartCount",
      "pods",
      "-A",
      "--selector=app.kubernetes.io/name",
    );
    expect(new Set(restarts)).toEqual(new Set(["0"]));
  });

  test(
    "C7: the regional volume leaves a node that is said to be dead; made again, that node gets traffic again",
    async () => {
      const [node = ""] = await fields(lab, "spec.nodeName", "pods", "--selector=app=shop");
      const { cloud } = lab.bench;
      await ask(cloud, `/local/v1/instances/${node}:kill`, "POST");
      await kubectl("taint", "node", node, "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute");
      await lab.until("its pod is gone", async () => (await fields(lab, "metadata.name", "pods")).length === 0);
      await serve("shop", "b");
      expect(await kubectl("exec", "shop", "--", "cat", "orders")).toBe("three");

      const backends = async () => (await ask(cloud, compute(`zones/${region}-c/instanceGroups/k8s-ig--life`)))["size"];
      await kubectl("taint", "node", node, "node.kubernetes.io/out-of-service-");
      await ask(cloud, compute(`zones/${region}-c/instances/${node}`), "DELETE");
      expect(await backends()).toBe(0);
      await lab.until("it is behind the internal load balancer again", async () => (await backends()) === 1);
    },
    patience,
  );

  test(
    "R7: a deletion takes load balancers along, and names the volume, which goes only when that is asked",
    async () => {
      const kept = await volumes();
      const said = await lab.quorate("delete", "cluster.yaml");
      process.stderr.write(said);
      expect(said).toContain(`gcloud compute disks delete ${kept[0]?.replace("disks/", "")}`);
      expect(await inventory(lab.bench.cloud)).toEqual(kept);
      expect(await lab.quorate("delete", "cluster.yaml", "--with-volumes")).toContain("default/shop");
      expect(await inventory(lab.bench.cloud)).toEqual([]);
    },
    patience,
  );
});
