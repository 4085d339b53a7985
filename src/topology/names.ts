/**
 * What resources are called, in Terraform and on GCE. Synth writes by these names and observe reads by them. Each
 * derives from a name that people chose, so that reordering a list of replicas never renames anything.
 */

/** Terraform's types of the resources that a cluster consists of. */
export const resourceType = {
  address: "google_compute_address",
  disk: "google_compute_disk",
  firewall: "google_compute_firewall",
  forwardingRule: "google_compute_forwarding_rule",
  instance: "google_compute_instance",
  template: "google_compute_instance_template",
  instanceIamMember: "google_compute_instance_iam_member",
  group: "google_compute_instance_group",
  groupManager: "google_compute_instance_group_manager",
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
} as const;

/** The cluster's secrets, by the name that their resources end in. */
export const secrets = ["ca", "service-account", "encryption"] as const;
/**
 * Those that a cluster has besides whose etcd runs on nodes: the CA of these, and the one of etcd's clients. Without a hyphen, so that
 * no other cluster, such as `prod-etcd`, has a secret of that name.
 */
export const etcdSecrets = ["etcdca", "etcdclientca"] as const;
export type Secret = (typeof secrets)[number] | (typeof etcdSecrets)[number];

/** Logical IDs: the second half of a Terraform address. */
export const logicalId = {
  /** The endpoint's address. */
  endpoint: "endpoint",
  /** The endpoint's second address. */
  internalEndpoint: "endpoint_internal",
  /** The NAT's address, its router and the NAT itself. */
  nat: "nat",
  /** Health check, backend service, forwarding rule, and the firewall rule for clients. */
  api: "api",
  /** The firewall rule for replicas and probes; backend service and forwarding rule of the endpoint's second address. */
  apiInternal: "api_internal",
  etcdPeers: "etcd_peers",
  /** The firewall rule for API servers, where etcd runs on nodes. */
  etcdClients: "etcd_clients",
  kubelet: "kubelet",
  /** The firewall rule of the metrics port. */
  metrics: "metrics",
  /** The firewall rules for the pods' network between replicas, and against everybody else. */
  nodes: "nodes",
  denyOthers: "deny_others",
  ssh: "ssh_iap",
  serviceAccount: "replicas",
  etcdServiceAccount: "etcd_nodes",
  /** The service account of the nodes of all pools, and the firewall rule between them and the replicas. */
  workers: "workers",
  /** The health check of these nodes, and the firewall rule for its probes. */
  workersHealth: "workers_health",
  /** The secret that is none: what nodes know the API servers by. */
  caCertificate: "ca_certificate",
  caCertificateReader: "ca_certificate_reader",
  caCertificateReaderAs: (account: string) => `ca_certificate_reader_${account}`,
  /** The replicas' rights to write it, and to see whether they have. */
  caCertificateWriter: "ca_certificate_writer",
  caCertificateViewer: "ca_certificate_viewer",
  /** Rights that earlier releases gave (outdated-parts.ts). */
  logWriter: "replicas_log_writer",
  metricWriter: "replicas_metric_writer",
  /** A replica's instance, its internal address and its membership of a group. */
  replica: (name: string) => `replica_${name}`,
  /** An etcd node's instance, its internal address and its data disk; a replica's data disk. */
  etcd: (name: string) => `etcd_${name}`,
  group: (zone: string) => `zone_${zone}`,
  /** A pool's instance template. */
  pool: (name: string) => `pool_${name}`,
  /** Who makes a pool's nodes in a zone. */
  poolIn: (name: string, zone: string) => `pool_${name}_${zone}`,
  /** The local value that holds the startup script of this hash. */
  startupScript: (hash: string) => `startup_script_${hash}`,
  secret: (secret: Secret) => secret.replaceAll("-", "_"),
  secretReader: (secret: Secret) => `${secret.replaceAll("-", "_")}_reader`,
  secretWriter: (secret: Secret) => `${secret.replaceAll("-", "_")}_writer`,
} as const;

/** The replica's name in a logical ID that begins with `prefix_`; undefined for another ID. */
export function nameIn(prefix: "replica" | "etcd" | "zone", id: string): string | undefined {
  return id.startsWith(`${prefix}_`) ? id.slice(prefix.length + 1) : undefined;
}

/** What people call the nodes that a pool has in a zone, such as `general-b`. */
export function groupName(pool: string, zone: string): string {
  return `${pool}-${zone.slice(-1)}`;
}

/** Names on GCE: RFC 1035 labels of at most 63 characters, as clusters' names have at most 20 and replicas' 50. */
export const gceName = {
  endpoint: (cluster: string) => `${cluster}-endpoint`,
  internalEndpoint: (cluster: string) => `${cluster}-endpoint-internal`,
  nat: (cluster: string) => `${cluster}-nat`,
  api: (cluster: string) => `${cluster}-api`,
  apiInternal: (cluster: string) => `${cluster}-api-internal`,
  etcdPeers: (cluster: string) => `${cluster}-etcd-peers`,
  etcdClients: (cluster: string) => `${cluster}-etcd-clients`,
  kubelet: (cluster: string) => `${cluster}-kubelet`,
  metrics: (cluster: string) => `${cluster}-metrics`,
  nodes: (cluster: string) => `${cluster}-nodes`,
  denyOthers: (cluster: string) => `${cluster}-deny-others`,
  ssh: (cluster: string) => `${cluster}-ssh-iap`,
  /** Network tag of every replica. */
  replicaTag: (cluster: string) => `${cluster}-replica`,
  /** Network tag of every etcd node. */
  etcdNodeTag: (cluster: string) => `${cluster}-etcd-node`,
  /** Service-account IDs have 6 to 30 characters. */
  serviceAccount: (cluster: string) => `${cluster}-replicas`,
  etcdServiceAccount: (cluster: string) => `${cluster}-etcd`,
  workers: (cluster: string) => `${cluster}-workers`,
  workersHealth: (cluster: string) => `${cluster}-workers-health`,
  /** Network tag of every node of a pool. */
  workerTag: (cluster: string) => `${cluster}-worker`,
  caCertificate: (cluster: string) => `${cluster}-cacertificate`,
  group: (cluster: string, zone: string) => `${cluster}-${zone}`,
  pool: (cluster: string, pool: string) => `${cluster}-${pool}`,
  /** What makes a pool's nodes in a zone, and what their names begin with. */
  poolIn: (cluster: string, pool: string, zone: string) => `${cluster}-${groupName(pool, zone)}`,
  etcdDisk: (replica: string) => `${replica}-etcd`,
  secret: (cluster: string, secret: Secret) => `${cluster}-${secret}`,
} as const;

/** Descriptions of reserved addresses: they show whose an address is before it has labels (docs/decisions/0042). */
export const addressDescription = {
  endpoint: (cluster: string) => `Endpoint of cluster ${cluster}`,
  internalEndpoint: (cluster: string) => `Internal endpoint of cluster ${cluster}`,
  nat: (cluster: string) => `NAT of cluster ${cluster}`,
  replica: (cluster: string, replica: string) => `Replica ${replica} of cluster ${cluster}`,
  etcdNode: (cluster: string, node: string) => `etcd node ${node} of cluster ${cluster}`,
} as const;

/**
 * The role by which replicas move a virtual IP: an administrator makes it once in a project, and Terraform gives it to them on each
 * of them.
 */
export const addressMover = {
  id: "quorateAddressMover",
  permissions: ["compute.instances.get", "compute.instances.updateNetworkInterface"],
} as const;

/** Keys of instance metadata that carry what the replica must know. */
export const metadataKey = {
  /** Settings of the whole cluster, as JSON. */
  cluster: "quorate-cluster",
  /** `{ "members": […], "remove": […] }`, and what else is announced to all instances (member-lists.ts). */
  members: "quorate-members",
  role: "quorate-role",
  kubernetesVersion: "quorate-kubernetes-version",
  /** The minor that a replica's control plane emulates. */
  emulatedVersion: "quorate-emulated-version",
  /** On a replica whose kubelet differs from its control plane. */
  kubeletVersion: "quorate-kubelet-version",
  etcdVersion: "quorate-etcd-version",
  /** In bytes. Absent: the member keeps its quota. */
  etcdQuota: "quorate-etcd-quota",
  /** Hosts of the etcd nodes, as JSON, on replicas whose etcd does not run beside them. */
  etcdServers: "quorate-etcd-servers",
  /** Options of a replica's API server, as JSON. */
  apiServer: "quorate-api-server",
  /** On a node of a pool: which one. */
  pool: "quorate-pool",
  /** On a node of a pool that has a service account of its own: its ID. */
  serviceAccount: "quorate-service-account",
  /** In the template of an autoscaled pool: what the autoscaler knows of its nodes while there are none. */
  kubeEnv: "kube-env",
  /** On a node of a pool: labels and taints of its Node, as the kubelet takes them. */
  labels: "quorate-node-labels",
  taints: "quorate-node-taints",
  /** On a node of a pool that GCE repairs: where it answers the health check. */
  healthPort: "quorate-health-check",
  /** Manifests of the add-ons, as JSON. */
  addOns: "quorate-addons",
  /** Where the instance gets programs and images, as JSON; absent: from their publishers. */
  mirrors: "quorate-mirrors",
  /** Helm charts, as JSON. Not among the add-ons: agents of earlier releases would take them for manifests. */
  charts: "quorate-charts",
  /** Bucket and interval of backups, as JSON, on instances that run etcd. */
  backup: "quorate-backup",
  /** Opens the metrics port. It has the size of each pool, as JSON. */
  monitoring: "quorate-monitoring",
  /** A number. If it changes, the agent defragments its member of etcd. */
  defragmentation: "quorate-defragmentation",
  /** "true": although the replica is drained, its member of etcd keeps running and may stay the leader. */
  keepsLeadership: "quorate-keeps-leadership",
  image: "quorate-image",
  /** GCE's own: people log in by their IAM roles, so that nobody's SSH key gets into the metadata. */
  osLogin: "enable-oslogin",
  /** GCE's own: which names the internal DNS gives to instances. */
  dns: "VmDnsSetting",
  /** GCE's own key for what runs at every boot. */
  startupScript: "startup-script",
  /** `true` on an instance that is marked for replacement. */
  markedForReplacement: "quorate-renew",
  /** On the first instances of a restore: where their data comes from, as JSON. */
  seed: "quorate-seed",
  /** The endpoint's second address. */
  internalAddress: "quorate-internal-address",
  /** `true` on an instance that refuses connections from load balancers that Quorate does not command. */
  closed: "quorate-closed",
} as const;

/** The label of data disks that tells the secret access `handover` from `write`. */
export const handoverLabel = "quorate-handover";
