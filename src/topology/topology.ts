import type { EndpointState } from "./endpoint/endpoint.ts";
import type { OutdatedPart } from "./outdated-parts.ts";
import type { Restore } from "./restore/record.ts";
import type { ClusterSettings } from "./settings.ts";

/** A persistent disk as GCE knows it. `type` is a disk type's short name, such as `pd-ssd`; sizes are in GB. */
export interface Disk {
  readonly type: string;
  readonly sizeGb: number;
}

/** One instance of a cluster, with every setting that becomes an attribute of one of its resources. */
export interface Instance {
  readonly name: string;
  readonly zone: string;
  /** Only an instance created as `init` may begin a new cluster; every later one is created as `join`. */
  readonly role: "init" | "join";
  /** Of its control plane, or of its kubelet if it runs only etcd. */
  readonly kubernetesVersion: string;
  /** The minor that its control plane emulates, such as `1.36`. Absent: none. */
  readonly emulatedVersion?: string;
  /** Of its kubelet and kubeadm, during an upgrade. Absent: `kubernetesVersion`. */
  readonly kubeletVersion?: string;
  readonly machineType: string;
  /** Image family as `project/family`. */
  readonly image: string;
  /** What the instance runs at every boot. */
  readonly startupScript: string;
  readonly bootDisk: Disk;
  /** Of its member of etcd. Absent where it runs none. */
  readonly etcdVersion?: string;
  readonly etcdDisk?: Disk;
  /** The quota of its member of etcd in bytes. Absent: the file has never named one. */
  readonly etcdQuota?: number;
  /** Where and how often its member of etcd takes backups, as JSON. Absent: never. */
  readonly backup?: string;
  /** How often its member of etcd was told to defragment. Absent: never. */
  readonly defragmentation?: number;
  /** While it is drained for a restart of its API server alone: it does not transfer etcd's leadership. */
  readonly keepsLeadership?: true;
  /** What its metrics need to know of the cluster, as JSON. Absent: it serves none. */
  readonly monitoring?: string;
  /** Hosts where its API server finds etcd, such as `prod-etcd-b.europe-west1-b`. Absent where etcd runs beside it. */
  readonly etcdServers?: readonly string[];
  /** The cluster file's options for its API server, as JSON. Absent: none. */
  readonly apiServer?: string;
  /** What it keeps in the cluster beside the control plane: manifests by add-on, as JSON. Absent: nothing. */
  readonly addOns?: string;
  /** The Helm charts that it keeps in the cluster, by name, as JSON. Absent: none. */
  readonly charts?: string;
  /** The cluster file's mirrors, as JSON. Absent: none. */
  readonly mirrors?: string;
  /** False for an instance that is stopped: by somebody's hand, or because a restart was torn apart. */
  readonly running: boolean;
  /** Lifted, in a step of its own, for an instance that is about to be deleted. */
  readonly deletionProtection: boolean;
  /** A person has asked to replace it: every later plan removes it and creates a new one. */
  readonly markedForReplacement?: true;
  /** Until a restore ends, on the instances that it began with: where their data comes from, as JSON. */
  readonly seed?: string;
  /** What the instance lacks because an earlier release made it: metadata (later-keys.ts), and `can_ip_forward`. */
  readonly lacks?: readonly string[];
}

/** Nodes for workloads that are all alike. Managed instance groups make them, one group in each zone. */
export interface Pool {
  /** As in the file; with a number where it has taken the place of an earlier one, such as `general-2` of `general`. */
  readonly name: string;
  /** How many nodes each zone has, by the zone's name. Of an autoscaled pool: at least. No topology knows its real size. */
  readonly nodes: Readonly<Record<string, number>>;
  /** How many nodes the autoscaler gives each of these zones at most. Absent: the pool is not autoscaled. */
  readonly maxNodes?: Readonly<Record<string, number>>;
  readonly kubernetesVersion: string;
  readonly machineType: string;
  /** Image family as `project/family`. */
  readonly image: string;
  readonly bootDisk: Disk;
  /** The startup script in its template, which cannot change. */
  readonly startupScript: string;
  /** The newer script that its groups give their nodes instead. Absent: the agent was never updated. */
  readonly groupScript?: string;
  /** During an update: the zones whose groups differ from that, each with its script, or null for the template's. */
  readonly otherGroupScripts?: Readonly<Record<string, string | null>>;
  /** Labels of its Nodes, each as `key=value`. Absent: none but Quorate's. */
  readonly labels?: readonly string[];
  /** Taints of its Nodes, each as `key=value:effect`. Absent: none. */
  readonly taints?: readonly string[];
  /** Whether they are Spot VMs, which GCE may stop at any time. */
  readonly spot?: true;
  /** Whether GCE makes a node again that says that it does not work, or says nothing. */
  readonly autoRepair?: true;
  /** The ID of the user's service account that its nodes run as. Absent: the one that pools share. */
  readonly serviceAccount?: string;
  /** The cluster file's mirrors, as JSON. Absent: none. */
  readonly mirrors?: string;
}

/**
 * `write`: until the first replica has initialised the cluster. `read`: while a replica joins. `none`: at rest; members have on
 * their disks what they need. `handover`: the rights of `write`, granted by a plain `terraform apply` and kept until Quorate takes
 * over. That cluster may be in use, so the planner takes none of the shortcuts of a creation.
 */
export type SecretAccess = "write" | "handover" | "read" | "none";

/** What is left of an instance that is gone, or was never finished: its reserved address, its data disk. */
export interface Orphan {
  readonly name: string;
  /** Whether it was an etcd node. Absent: a replica. */
  readonly etcdNode?: true;
  /** Absent when only the address is left, which is regional. */
  readonly etcdDisk?: Disk & { readonly zone: string };
  readonly address: boolean;
}

/**
 * What a cluster has in zones for which Google's API does not answer. These resources stay in Terraform's state, but are left
 * out of the topology and of Terraform's plans. They may still run.
 */
export interface Unreachable {
  readonly zones: readonly string[];
  /** The names of replicas and etcd nodes with an instance or a data disk there. */
  readonly instances: readonly string[];
  /** The names of pools with a group there. */
  readonly pools: readonly string[];
}

/**
 * The shape of a cluster at one moment. Everything in it can be read back from Terraform's state, and everything that
 * is synthesized comes from it: `observe(applied(synth(topology)))` equals `topology`. Lists are sorted and hold no
 * value twice.
 */
export interface Topology<Endpoint extends EndpointState = EndpointState> {
  readonly settings: ClusterSettings;
  /** Who runs the control plane. */
  readonly replicas: readonly Instance[];
  /** Who runs etcd, where that has instances of its own. Absent: each replica runs a member. */
  readonly etcdNodes?: readonly Instance[];
  readonly orphans: readonly Orphan[];
  /** The announced members: names in the replicas' metadata. Gates verify them against etcd. */
  readonly members: readonly string[];
  /** Names that are announced for removal: they must not be etcd members any more. */
  readonly remove: readonly string[];
  readonly endpoint: Endpoint;
  /** What replicas may do with the cluster's secrets. */
  readonly secretAccess: SecretAccess;
  /** What this run leaves out because Google's API does not answer for its zone. The only part that no state holds. */
  readonly unreachable?: Unreachable;
  /** What is as an earlier release made it. */
  readonly outdated?: readonly OutdatedPart[];
  /** Nodes for workloads. Absent: there are none. */
  readonly pools?: readonly Pool[];
  /** Groups of nodes that replicas must take all pods from, such as `general-b`. Some may be gone. Absent: none. */
  readonly draining?: readonly string[];
  /** The restore or recovery that is under way. */
  readonly restore?: Restore;
  /** The cluster was deleted, and only the secrets with its keys are left, which its backups need. */
  readonly keysOnly?: true;
}
