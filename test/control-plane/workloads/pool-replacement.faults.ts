import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, describe, expect, test } from "@jest/globals";
import { parseDocument } from "yaml";
import { ensureCloudAddOns } from "../../../scripts/kubernetes/programs.ts";
import { debianImage } from "../../../scripts/machine-image/container-images.ts";
import { clusterText } from "../../kit/cluster/cluster-text.ts";
import { gcloudFolder } from "../../kit/gcloud/find-gcloud.ts";
import { canMakeNamespaces } from "../../kit/local-cloud/namespace-cloud.ts";
import { ControlPlaneLab, patience } from "../control-plane-lab.ts";
import { grantRights } from "./grants.ts";
import { curl, fields, untilReady, webServer } from "./reach.ts";

const log = (line: string) => void process.stderr.write(`${new Date().toISOString().slice(11, 19)} ${line}\n`);

function clusterFile(nodesMachineType: string): string {
  const general = { size: 2, rollout: { maxUnavailable: "100%" } };
  const file = parseDocument(clusterText({ zones: "b", podNetwork: "flannel", pools: { general }, nodesMachineType }));
  file.setIn(["spec", "addons", "cloudControllerManager"], true);
  return String(file);
}

const labels = { app: "shop" };
const container = {
  name: "shop",
  image: debianImage,
  args: webServer,
  readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 },
  // A pod has to serve until every kube-proxy knows that it ends.
  lifecycle: { preStop: { sleep: { seconds: 10 } } },
};
/** Two pods with a budget, behind an external and an internal load balancer. */
const shop = [
  {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "shop" },
    spec: {
      replicas: 2,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [container] } },
    },
  },
  {
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata: { name: "shop" },
    spec: { minAvailable: 1, selector: { matchLabels: labels } },
  },
  ...[
    { name: "external" },
    { name: "internal", annotations: { "networking.gke.io/load-balancer-type": "Internal" } },
  ].map((metadata) => ({
    apiVersion: "v1",
    kind: "Service",
    metadata,
    spec: { type: "LoadBalancer", selector: labels, ports: [{ port: 80, targetPort: 8080 }] },
  })),
];

(canMakeNamespaces && gcloudFolder ? describe : describe.skip)("on real machines", () => {
  let lab: ControlPlaneLab;
  afterAll(() => lab?.close(), patience);

  /** Creates the cluster and the shop, and returns the URLs of its load balancers once they answer. */
  async function openShop(): Promise<readonly string[]> {
    await lab.quorate("apply", await lab.bench.write(clusterFile("e2-standard-4")));
    log("the cluster is created");
    await lab.clients.apply(shop);
    await grantRights(lab);
    await untilReady(lab, 2, "pods", "--selector=app=shop");
    let urls: readonly string[] = [];
    await lab.until("both load balancers answer", async () => {
      urls = (await fields(lab, "status.loadBalancer.ingress[0].ip", "services")).map((ip) => `http://${ip}/`);
      const run = urls.length === 2 && (await lab.clients.run("env", ...curl, ...urls));
      return run && (await text(run.stdout)).match(/opt\/</g)?.length === 2;
    });
    return urls;
  }

  test(
    "C2: a pool is replaced behind the load balancers of Services, and no request fails",
    async () => {
      lab = await ControlPlaneLab.open("machines", [await ensureCloudAddOns({ log })]);
      const urls = await openShop();
      log("the shop is open");
      const clients = await lab.clients.run("python3", join(import.meta.dirname, "requests.py"), ...urls);
      try {
        log(await lab.quorate("apply", await lab.bench.write(clusterFile("e2-standard-8"))));
        // This takes longer than load balancers need to notice deleted backends.
        await untilReady(lab, 2, "nodes", "--selector=quorate.dev/pool");
      } finally {
        clients.stdin.end();
      }
      const { requests, failed } = JSON.parse(await text(clients.stdout));
      log(`${failed.length} of ${requests} requests failed`);
      expect(failed).toEqual([]);
      expect(requests).toBeGreaterThan(100);
      const larger = await fields(
        lab,
        "metadata.name",
        "nodes",
        "--selector=node.kubernetes.io/instance-type=e2-standard-8",
      );
      expect(larger).toEqual(Array(2).fill(expect.stringMatching(/^life-general-2-b-/)));
    },
    2 * patience,
  );
});
