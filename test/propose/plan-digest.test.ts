import { readFileSync } from "node:fs";
import { describe, expect, test } from "@jest/globals";
import type { ClusterSpec } from "../../src/cluster/cluster-spec.ts";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { desiredControlPlane } from "../../src/constructs/desired.ts";
import { compareSpecs } from "../../src/propose/compare-specs.ts";
import { propose } from "../../src/propose/propose.ts";
import { chartsPart } from "../kit/cluster/chart-fixture.ts";
import { validFileOver } from "../kit/cluster/valid-file.ts";

const replica = (keys: string) => `spec: { controlPlane: { replicas: [{ ${keys} }] } }`;

/** etcd on a node of its own, with these keys besides. */
const nodes = (keys: string, own = "") => {
  const zone = own.startsWith("zone") ? "" : "zone: europe-west1-b, ";
  return `spec: { etcd: { topology: external, nodes: [{ ${zone}${own} }], ${keys} } }`;
};

/** Nodes for workloads, with one of these keys as it is here. */
const pool = (key: string) => {
  const usual = ["name: general", "zones: [europe-west1-b]", "size: 3"].filter(
    (each) => !key.replace("autoscale", "size").startsWith(each.slice(0, 4)),
  );
  return `spec: { workers: [{ ${[...usual, key].join(", ")} }] }`;
};

/** For each of these keys below `path`, options of the API server that have it. */
const options = (path: string, values: object, around: (one: object) => object) =>
  Object.fromEntries(
    Object.entries(values).map(([key, value]) => [
      `spec.controlPlane.apiServer.${path}${key}`,
      JSON.stringify({ spec: { controlPlane: { apiServer: around({ [key]: value }) } } }),
    ]),
  );
const url = "https://example.com";
const remote = {
  url: `${url}/other`,
  certificateAuthority: "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----",
};
const monitoring = (key: string) =>
  `spec: { workers: [{ name: a, zones: [europe-west1-b], size: 1 }], addons: { monitoring: { ${key} } } }`;
const auditRule = (one: object) => ({ audit: { rules: [{ level: "None", ...one }] } });

/** Each key of the cluster file that changes what happens, with another value than that of `one`. */
const keys: Readonly<Record<string, string>> = {
  "metadata.name": "metadata: { name: test }",
  "spec.project": "spec: { project: acme-test }",
  "spec.region": "spec: { region: europe-west4, controlPlane: { replicas: [{ zone: europe-west4-b }] } }",
  "spec.kubernetesVersion": "spec: { kubernetesVersion: 1.36.2 }",
  "spec.emulatedVersion": "spec: { emulatedVersion: 1.35.2 }",
  "spec.etcd.version": "spec: { etcd: { version: 3.7.5 } }",
  "spec.image": "spec: { image: debian-cloud/debian-13 }",
  "spec.deletionProtection": "spec: { deletionProtection: false }",
  "spec.network.name": "spec: { network: { name: acme, subnetwork: default } }",
  "spec.network.subnetwork": "spec: { network: { subnetwork: acme } }",
  "spec.network.podCidr": "spec: { network: { podCidr: 10.128.0.0/16 } }",
  "spec.network.serviceCidr": "spec: { network: { serviceCidr: 10.112.0.0/12 } }",
  "spec.network.egress": "spec: { network: { egress: existingNat } }",
  "spec.network.natIps": "spec: { network: { egress: existingNat, natIps: [203.0.113.7] } }",
  "spec.controlPlane.machineType": "spec: { controlPlane: { machineType: e2-standard-8 } }",
  "spec.controlPlane.replicas.name": replica("zone: europe-west1-b, name: prod-one"),
  "spec.controlPlane.replicas.zone": replica("zone: europe-west1-c"),
  "spec.controlPlane.replicas.machineType": replica("zone: europe-west1-b, machineType: e2-standard-16"),
  "spec.endpoint.kind": "spec: { endpoint: { kind: internal } }",
  "spec.endpoint.globalAccess": "spec: { endpoint: { kind: internal, globalAccess: true } }",
  "spec.endpoint.internalAddress": "spec: { endpoint: { internalAddress: true } }",
  "spec.endpoint.extraSans": "spec: { endpoint: { extraSans: [api.example.com] } }",
  "spec.endpoint.host": "spec: { endpoint: { kind: unmanaged, host: api.example.com } }",
  "spec.endpoint.loadBalancer": "spec: { endpoint: { loadBalancer: always } }",
  "spec.endpoint.port": "spec: { endpoint: { port: 443 } }",
  "spec.endpoint.allowedCidrs": "spec: { endpoint: { allowedCidrs: [198.51.100.0/24] } }",
  "spec.etcd.backup.bucket": "spec: { etcd: { backup: { bucket: evil-bucket } } }",
  "spec.etcd.backup.every": "spec: { etcd: { backup: { bucket: evil-bucket, every: 24h } } }",
  "spec.etcd.quota": "spec: { etcd: { quota: 4Gi } }",
  "spec.etcd.disk.type": "spec: { etcd: { disk: { type: pd-balanced } } }",
  "spec.etcd.disk.sizeGb": "spec: { etcd: { disk: { sizeGb: 60 } } }",
  "spec.etcd.topology": nodes(""),
  "spec.etcd.machineType": nodes("machineType: e2-standard-8"),
  "spec.etcd.nodes.name": nodes("", "name: prod-other"),
  "spec.etcd.nodes.zone": nodes("", "zone: europe-west1-c"),
  "spec.etcd.nodes.machineType": nodes("", "machineType: e2-standard-16"),
  "spec.workers.name": pool("name: other"),
  "spec.workers.zones": pool("zones: [europe-west1-c]"),
  "spec.workers.size": pool("size: 4"),
  "spec.workers.autoscale.min": pool("autoscale: { min: 1, max: 3 }"),
  "spec.workers.autoscale.max": pool("autoscale: { min: 1, max: 4 }"),
  "spec.workers.serviceAccount": pool("serviceAccount: batch-nodes"),
  "spec.workers.machineType": pool("machineType: e2-standard-8"),
  "spec.workers.diskSizeGb": pool("diskSizeGb: 200"),
  "spec.workers.labels": pool("labels: { tier: web }"),
  "spec.workers.taints": pool("taints: ['slow:NoSchedule']"),
  "spec.workers.spot": pool("spot: true"),
  "spec.workers.autoRepair": pool("autoRepair: false"),
  "spec.workers.rollout.maxUnavailable": pool("rollout: { maxUnavailable: 2 }"),
  "spec.mirrors.packages": `spec: { mirrors: { packages: "${url}" } }`,
  "spec.mirrors.images": `spec: { mirrors: { images: "${url}" } }`,
  "spec.mirrors.certificateAuthority": JSON.stringify({
    spec: { mirrors: { packages: url, certificateAuthority: remote.certificateAuthority } },
  }),
  "spec.mirrors.checksums": JSON.stringify({
    spec: {
      mirrors: { checksums: { "dl.k8s.io/release/v1.36.3/bin/linux/amd64/kubeadm": `sha256:${"1".repeat(64)}` } },
    },
  }),
  ...options("", { extraArgs: { "event-ttl": "2h" } }, (one) => one),
  ...options("audit.webhook.", remote, (one) => ({ audit: { webhook: { url, ...one } } })),
  ...options(
    "audit.rules.",
    { level: "Request", namespaces: ["a"], nonResourceURLs: ["/a"], userGroups: ["a"], users: ["a"], verbs: ["get"] },
    auditRule,
  ),
  ...options("audit.rules.resources.", { group: "apps", resourceNames: ["a"], resources: ["nodes"] }, (one) =>
    auditRule({ resources: [{ resources: ["pods"], ...one }] }),
  ),
  ...options(
    "authentication.issuers.",
    { ...remote, name: "b", audiences: ["b"], groupsClaim: "b", usernameClaim: "b", requiredClaims: { b: "b" } },
    (one) => ({ authentication: { issuers: [{ name: "a", url, audiences: ["a"], ...one }] } }),
  ),
  "spec.addons.metricsServer": "spec: { addons: { metricsServer: true } }",
  "spec.addons.cloudControllerManager": "spec: { addons: { cloudControllerManager: true } }",
  "spec.addons.persistentDisk": "spec: { addons: { persistentDisk: true } }",
  "spec.addons.volumeSnapshots": "spec: { addons: { volumeSnapshots: true } }",
  "spec.addons.monitoring.install": monitoring("install: false"),
  "spec.addons.monitoring.allowedCidrs": monitoring("allowedCidrs: [10.8.0.0/24]"),
  "spec.addons.monitoring.chart": monitoring(`chart: "${url}/stack"`),
  "spec.addons.monitoring.values": monitoring("values: { crds: { enabled: false } }"),
  "spec.addons.network": "spec: { addons: { network: flannel } }",
  "spec.addons.charts.name": chartsPart({ name: "other" }),
  "spec.addons.charts.chart": chartsPart({ chart: "oci://example.com/other" }),
  "spec.addons.charts.version": chartsPart({ version: "2.0.0" }),
  "spec.addons.charts.digest": chartsPart({ digest: `sha256:${"1".repeat(64)}` }),
  "spec.addons.charts.namespace": chartsPart({ namespace: "other" }),
  "spec.addons.charts.values": chartsPart({ values: { replicas: 2 } }),
  "spec.terraform.backend.kind": "spec: { terraform: { backend: { kind: local } } }",
  "spec.terraform.backend.bucket": "spec: { terraform: { backend: { bucket: evil-bucket } } }",
  "spec.terraform.backend.path": "spec: { terraform: { backend: { kind: local, path: elsewhere } } }",
  "spec.terraform.googleProviderVersion": "spec: { terraform: { googleProviderVersion: 6.49.0 } }",
};

/** Those that have one value only, and those that allow what the steps show. */
const changesNothing = [
  ...["apiVersion", "kind", "spec.etcd.quorumReads"],
  ...["spec.controlPlane.acceptTwoReplicas", "spec.controlPlane.acceptOutage", "spec.controlPlane.acceptDowngradeFrom"],
];

const one = replica("zone: europe-west1-b");

function specOf(...parts: readonly string[]): ClusterSpec {
  const { spec, diagnostics } = parseClusterFile(validFileOver(one, ...parts), "prod.yaml");
  if (spec === undefined) throw new Error(JSON.stringify(diagnostics));
  return spec;
}

/** Every key that a cluster file may have, by its path without the places in lists. */
function keysOf(schema: JsonSchema, path: readonly string[] = []): string[] {
  const { properties, items, anyOf = [], oneOf = [] } = schema;
  if (items !== undefined) return keysOf(items, path);
  const inside = Object.entries(properties ?? {}).flatMap(([key, each]) => keysOf(each, [...path, key]));
  const found = [...inside, ...[...anyOf, ...oneOf].flatMap((each) => keysOf(each, path))];
  return found.length === 0 ? [path.join(".")] : found;
}

interface JsonSchema {
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly items?: JsonSchema;
  readonly anyOf?: readonly JsonSchema[];
  readonly oneOf?: readonly JsonSchema[];
}

describe("D4: what a plan's digest covers of the cluster file", () => {
  test("each key of the file is either tried here or known to change nothing", () => {
    const schema = JSON.parse(readFileSync("schema/cluster.schema.json", "utf8")) as JsonSchema;
    expect([...new Set(keysOf(schema))].sort()).toEqual([...Object.keys(keys), ...changesNothing].sort());
  });

  test("each other value makes another plan of a new cluster", () => {
    const others = Object.entries(keys).map(([key, part]) => [key, compareSpecs(null, specOf(part)).digest] as const);
    const digests = new Map<string, string>([[compareSpecs(null, specOf()).digest, "the file as it is"]]);
    for (const [key, digest] of others) {
      expect([key, digests.get(digest)]).toEqual([key, undefined]);
      digests.set(digest, key);
    }
  });

  const three = `spec: { controlPlane: { replicas: [${["b", "c", "d"].map((zone) => `{ zone: europe-west1-${zone} }`).join()}] } }`;
  const digestOf = (from: string, to: string, part = "{}") => {
    const [before, after] = [specOf(from, part), specOf(to, part)];
    return propose({ spec: after, observed: desiredControlPlane(before), basis: "verified" }).digest;
  };

  test.each(["spec.project", "spec.terraform.backend.bucket", "spec.terraform.googleProviderVersion"])(
    "the same steps with another %s are another plan",
    (key) => {
      for (const [from, to] of [[one, three] as const, [three, one] as const]) {
        expect(digestOf(from, to, keys[key])).not.toBe(digestOf(from, to));
      }
    },
  );

  test("from the files alone and verified, a plan has the same digest", () => {
    expect(compareSpecs(specOf(), specOf(three)).digest).toBe(digestOf(one, three));
  });
});
