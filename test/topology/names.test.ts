import { expect, test } from "@jest/globals";
import { gceName, logicalId, metadataKey, nameIn, resourceType, secrets } from "../../src/topology/names.ts";

/** Values and, of functions, what they make of `prod` and whatever else they ask for. */
function all(names: Readonly<Record<string, string | ((...of: never[]) => string)>>): Record<string, string> {
  const of = ["prod", "ca", "europe-west1-b"] as never[];
  return Object.fromEntries(
    Object.entries(names).map(([key, name]) => [key, typeof name === "string" ? name : name(...of)]),
  );
}

test("addresses in Terraform's state stay the same for ever: another one would destroy and create", () => {
  expect(all(resourceType)).toEqual({
    address: "google_compute_address",
    disk: "google_compute_disk",
    firewall: "google_compute_firewall",
    forwardingRule: "google_compute_forwarding_rule",
    instance: "google_compute_instance",
    instanceIamMember: "google_compute_instance_iam_member",
    group: "google_compute_instance_group",
    membership: "google_compute_instance_group_membership",
    backendService: "google_compute_region_backend_service",
    healthCheck: "google_compute_region_health_check",
    router: "google_compute_router",
    routerNat: "google_compute_router_nat",
    projectIamMember: "google_project_iam_member",
    secret: "google_secret_manager_secret",
    secretIamMember: "google_secret_manager_secret_iam_member",
    serviceAccount: "google_service_account",
    subnetworkIamMember: "google_compute_subnetwork_iam_member",
    template: "google_compute_instance_template",
    groupManager: "google_compute_instance_group_manager",
  });
  expect(all(logicalId)).toEqual({
    endpoint: "endpoint",
    internalEndpoint: "endpoint_internal",
    nat: "nat",
    metrics: "metrics",
    api: "api",
    apiInternal: "api_internal",
    etcdPeers: "etcd_peers",
    kubelet: "kubelet",
    nodes: "nodes",
    denyOthers: "deny_others",
    ssh: "ssh_iap",
    serviceAccount: "replicas",
    logWriter: "replicas_log_writer",
    metricWriter: "replicas_metric_writer",
    replica: "replica_prod",
    etcd: "etcd_prod",
    etcdClients: "etcd_clients",
    etcdServiceAccount: "etcd_nodes",
    group: "zone_prod",
    workers: "workers",
    workersHealth: "workers_health",
    caCertificate: "ca_certificate",
    caCertificateReader: "ca_certificate_reader",
    caCertificateReaderAs: "ca_certificate_reader_prod",
    caCertificateWriter: "ca_certificate_writer",
    caCertificateViewer: "ca_certificate_viewer",
    pool: "pool_prod",
    poolIn: "pool_prod_ca",
    startupScript: "startup_script_prod",
    secret: "prod",
    secretReader: "prod_reader",
    secretWriter: "prod_writer",
  });
  expect(secrets.map((secret) => [secret, logicalId.secret(secret)])).toEqual([
    ["ca", "ca"],
    ["service-account", "service_account"],
    ["encryption", "encryption"],
  ]);
  expect(logicalId.secretReader("service-account")).toBe("service_account_reader");
  expect(logicalId.secretWriter("service-account")).toBe("service_account_writer");
});

test("names on GCE and keys of metadata stay the same for ever", () => {
  expect(all(gceName)).toEqual({
    endpoint: "prod-endpoint",
    internalEndpoint: "prod-endpoint-internal",
    nat: "prod-nat",
    metrics: "prod-metrics",
    etcdClients: "prod-etcd-clients",
    etcdNodeTag: "prod-etcd-node",
    etcdServiceAccount: "prod-etcd",
    api: "prod-api",
    apiInternal: "prod-api-internal",
    etcdPeers: "prod-etcd-peers",
    kubelet: "prod-kubelet",
    nodes: "prod-nodes",
    denyOthers: "prod-deny-others",
    ssh: "prod-ssh-iap",
    replicaTag: "prod-replica",
    serviceAccount: "prod-replicas",
    group: "prod-ca",
    workers: "prod-workers",
    workersHealth: "prod-workers-health",
    workerTag: "prod-worker",
    caCertificate: "prod-cacertificate",
    pool: "prod-ca",
    poolIn: "prod-ca-b",
    etcdDisk: "prod-etcd",
    secret: "prod-ca",
  });
  expect(all(metadataKey)).toEqual({
    healthPort: "quorate-health-check",
    addOns: "quorate-addons",
    charts: "quorate-charts",
    labels: "quorate-node-labels",
    taints: "quorate-node-taints",
    pool: "quorate-pool",
    serviceAccount: "quorate-service-account",
    kubeEnv: "kube-env",
    closed: "quorate-closed",
    internalAddress: "quorate-internal-address",
    cluster: "quorate-cluster",
    members: "quorate-members",
    role: "quorate-role",
    osLogin: "enable-oslogin",
    dns: "VmDnsSetting",
    kubernetesVersion: "quorate-kubernetes-version",
    emulatedVersion: "quorate-emulated-version",
    kubeletVersion: "quorate-kubelet-version",
    etcdVersion: "quorate-etcd-version",
    etcdServers: "quorate-etcd-servers",
    apiServer: "quorate-api-server",
    image: "quorate-image",
    startupScript: "startup-script",
    markedForReplacement: "quorate-renew",
    backup: "quorate-backup",
    etcdQuota: "quorate-etcd-quota",
    monitoring: "quorate-monitoring",
    defragmentation: "quorate-defragmentation",
    keepsLeadership: "quorate-keeps-leadership",
    mirrors: "quorate-mirrors",
    seed: "quorate-seed",
  });
});

test.each([
  ["replica", "replica_prod-b", "prod-b"],
  ["etcd", "etcd_prod-b", "prod-b"],
  ["zone", "zone_europe-west1-b", "europe-west1-b"],
  ["etcd", "replica_prod-b", undefined],
  ["replica", "replicas_log_writer", undefined],
  ["replica", "prod-replica_b", undefined],
] as const)("the name after %s_ in the ID %s is %j", (prefix, id, name) => {
  expect(nameIn(prefix, id)).toBe(name);
});
