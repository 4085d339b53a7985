import * as z from "zod";
import { clientNamespace } from "../client.ts";

/** What real machines have: they reach no registry. */
export const onMachines = { image: "quorate.test/debian:12" } as const;

/** What the deployment of a rehearsal is asked to be. */
export interface Shop {
  readonly pods: number;
  /** What its pods answer. */
  readonly version: number;
}

const port = 8080;
const server = `import socketserver, sys
class Shop(socketserver.StreamRequestHandler):
    def handle(self):
        while self.rfile.readline().strip():
            pass
        self.wfile.write(b"HTTP/1.0 200 OK\\r\\n\\r\\n" + sys.argv[1].encode())
socketserver.TCPServer.allow_reuse_address = True
socketserver.ThreadingTCPServer(("", ${port}), Shop).serve_forever()`;

/** The Deployment and its Service. */
export function shopManifests({ pods, version }: Shop): readonly object[] {
  const metadata = { name: "shop", namespace: clientNamespace };
  const app = { app: "shop" };
  const container = {
    name: "shop",
    image: onMachines.image,
    // As process 1, Python would ignore the signal that ends it.
    command: ["catatonit", "--", "python3", "-c", server, String(version)],
    readinessProbe: { httpGet: { port }, periodSeconds: 2, timeoutSeconds: 2 },
    // Nodes learn only after a moment that a pod goes.
    lifecycle: { preStop: { sleep: { seconds: 5 } } },
  };
  // By default, pods stay on a lost node for five minutes.
  const tolerations = ["unreachable", "not-ready"].map((state) => ({
    key: `node.kubernetes.io/${state}`,
    effect: "NoExecute",
    tolerationSeconds: 10,
  }));
  const template = {
    metadata: { labels: { ...app, version: String(version) } },
    spec: { containers: [container], tolerations },
  };
  return [
    { apiVersion: "v1", kind: "Service", metadata, spec: { selector: app, ports: [{ port: 80, targetPort: port }] } },
    {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata,
      spec: { replicas: pods, selector: { matchLabels: app }, template },
    },
  ];
}

/** A node of a pool. */
export interface Worker {
  readonly name: string;
  readonly zone: string;
}

/** What the API says of the deployment. */
export interface ShopView {
  /** The Service's IP. */
  readonly address: string | undefined;
  /** Without those that end. */
  readonly pods: readonly { readonly node: string; readonly version: number; readonly ready: boolean }[];
  /** Those that are ready; first the one that has been for longest. */
  readonly workers: readonly Worker[];
}

const item = z.object({
  kind: z.string(),
  metadata: z.object({
    name: z.string(),
    labels: z.record(z.string(), z.string()).default({}),
    deletionTimestamp: z.string().optional(),
  }),
  spec: z.object({ nodeName: z.string().default(""), clusterIP: z.string().optional() }),
  status: z.object({
    phase: z.string().default(""),
    conditions: z
      .array(z.object({ type: z.string(), status: z.string(), lastTransitionTime: z.string().nullish() }))
      .default([]),
  }),
});

/** Reads what `kubectl get services,pods,nodes` prints as JSON. Throws for anything else. */
export function parseShopView(text: string): ShopView {
  const { items } = z.object({ items: z.array(item) }).parse(JSON.parse(text));
  const all = (kind: string) =>
    items.filter((each) => each.kind === kind && each.metadata.deletionTimestamp === undefined);
  const readySince = ({ status }: z.output<typeof item>) =>
    status.conditions.find((each) => each.type === "Ready" && each.status === "True")?.lastTransitionTime ?? "";
  return {
    address: all("Service")[0]?.spec.clusterIP,
    pods: all("Pod")
      // A node that shuts down leaves such pods behind.
      .filter(({ status }) => !["Failed", "Succeeded"].includes(status.phase))
      .map((pod) => ({
        node: pod.spec.nodeName,
        version: Number(pod.metadata.labels["version"]),
        ready: readySince(pod) !== "",
      })),
    workers: all("Node")
      .filter((node) => "quorate.dev/pool" in node.metadata.labels && readySince(node) !== "")
      .sort((a, b) => readySince(a).localeCompare(readySince(b)))
      .map(({ metadata: { name, labels } }) => ({ name, zone: labels["topology.kubernetes.io/zone"] ?? "" })),
  };
}
