import { stringify } from "yaml";
import { GOOGLE_PROVIDER_VERSION } from "../google-provider.ts";
import type { ChartSpec } from "./chart-fixture.ts";

/** What a test wants of a cluster; the rest is the same everywhere. */
export interface Wanted {
  readonly name?: string;
  /** Zone letters in europe-west1, one for each replica. */
  readonly zones: string;
  /** The replicas' names; derived from the zones where they are not given. */
  readonly names?: readonly string[];
  readonly machineType?: string;
  readonly kubernetesVersion?: string;
  readonly emulatedVersion?: string;
  readonly etcdVersion?: string;
  /** Zone letters of etcd's nodes, where it has some. */
  readonly nodes?: string;
  /** Machine type of these nodes. */
  readonly nodeMachineType?: string;
  /** Image family of all instances. */
  readonly image?: string;
  readonly etcdDiskGb?: number;
  readonly etcdQuota?: string;
  /** Bucket for backups. */
  readonly backupBucket?: string;
  readonly acceptTwoReplicas?: boolean;
  readonly acceptOutage?: boolean;
  /** Options of the API servers, as in the file. */
  readonly apiServer?: object;
  readonly loadBalancer?: "whenReplicated" | "always";
  /** Whether only the network reaches the endpoint. */
  readonly internal?: boolean;
  /** Whether a load balancer of its owner's leads to it; where it is, and where it connects from. */
  readonly unmanaged?: boolean | { readonly host: string; readonly from: string };
  /** Whether replicas pass its IP on among themselves. */
  readonly virtualIp?: boolean;
  /** Whether the endpoint has a second address, inside the network. */
  readonly internalAddress?: boolean;
  /** More names for certificates. */
  readonly extraSans?: readonly string[];
  /** Add-on that is the network of pods. */
  readonly podNetwork?: "flannel";
  /** Whether metrics-server runs on that network. */
  readonly metricsServer?: boolean;
  /** Whether Services get load balancers, and claims persistent disks. */
  readonly cloudAddOns?: boolean;
  readonly charts?: readonly ChartSpec[];
  /** `addons.monitoring`. */
  readonly monitoring?: object;
  /** Nodes for workloads: how many, or keys of the file, by the pool's name. Each pool is in the zones of the replicas. */
  readonly pools?: Readonly<Record<string, number | object>>;
  /** Machine type of their nodes. */
  readonly nodesMachineType?: string;
  /** As in the file. */
  readonly mirrors?: object;
  readonly backend?: "gcs" | "local";
  readonly deletionProtection?: boolean;
}

export const project = "acme-prod";
export const region = "europe-west1";
export const kubernetesVersion = "1.36.3";

/** The text of a cluster file: replicas are named `<cluster>-<zone letter>`, with a number where a zone repeats. */
export function clusterText(wanted: Wanted): string {
  const { name = "life", zones, backend = "gcs", deletionProtection = true } = wanted;
  const { names = replicaNames(name, zones), machineType, acceptTwoReplicas, acceptOutage } = wanted;
  return stringify({
    apiVersion: "quorate.dev/v1",
    kind: "Cluster",
    metadata: { name },
    spec: {
      project,
      region,
      kubernetesVersion: wanted.kubernetesVersion ?? kubernetesVersion,
      emulatedVersion: wanted.emulatedVersion,
      image: wanted.image,
      deletionProtection,
      controlPlane: {
        machineType,
        acceptTwoReplicas,
        acceptOutage,
        apiServer: wanted.apiServer,
        replicas: names.map((each, i) => ({ name: each, zone: `${region}-${zones[i]}` })),
      },
      endpoint: { ...endpointOf(wanted), extraSans: wanted.extraSans },
      etcd: wanted.backupBucket ? { ...etcdOf(wanted), backup: { bucket: wanted.backupBucket } } : etcdOf(wanted),
      workers:
        wanted.pools &&
        Object.entries(wanted.pools).map(([pool, size]) => ({
          name: pool,
          zones: [...new Set(zones)].map((zone) => `${region}-${zone}`),
          ...(typeof size === "number" ? { size } : size),
          machineType: wanted.nodesMachineType,
        })),
      addons: (wanted.podNetwork ?? wanted.charts ?? wanted.monitoring) && {
        network: wanted.podNetwork,
        metricsServer: wanted.metricsServer,
        cloudControllerManager: wanted.cloudAddOns,
        persistentDisk: wanted.cloudAddOns,
        charts: wanted.charts,
        monitoring: wanted.monitoring,
      },
      mirrors: wanted.mirrors,
      terraform: {
        backend: backend === "gcs" ? { kind: "gcs", bucket: "acme-quorate" } : { kind: "local", path: "state" },
        googleProviderVersion: GOOGLE_PROVIDER_VERSION,
      },
    },
  });
}

function etcdOf({ name = "life", nodes, nodeMachineType, etcdDiskGb, etcdVersion: version, etcdQuota: quota }: Wanted) {
  const disk = etcdDiskGb === undefined ? undefined : { sizeGb: etcdDiskGb };
  if (nodes === undefined) return (disk ?? version ?? quota) && { version, disk, quota };
  const listed = nodeNames(name, nodes).map((each, i) => ({ name: each, zone: `${region}-${nodes[i]}` }));
  return { topology: "external", version, machineType: nodeMachineType, nodes: listed, disk, quota };
}

function endpointOf({ internal, unmanaged, virtualIp, internalAddress, loadBalancer = "whenReplicated" }: Wanted) {
  const clients = "203.0.113.0/24";
  if (internal === true) return { kind: "internal", allowedCidrs: ["10.0.0.0/8", clients] };
  if (unmanaged === true) return { kind: "unmanaged", host: "api.life.example.com", allowedCidrs: [clients] };
  if (unmanaged) return { kind: "unmanaged", host: unmanaged.host, allowedCidrs: [`${unmanaged.from}/32`] };
  if (virtualIp === true) return { kind: "virtualIp", allowedCidrs: ["10.0.0.0/8", clients] };
  if (internalAddress === true) return { internalAddress, allowedCidrs: ["10.0.0.0/8", clients] };
  return { loadBalancer, allowedCidrs: [clients] };
}

/** The names that `clusterText` gives the etcd nodes. */
export function nodeNames(cluster: string, zones: string): string[] {
  return replicaNames(`${cluster}-etcd`, zones);
}

/** The names that `clusterText` gives the replicas. */
export function replicaNames(cluster: string, zones: string): string[] {
  return [...zones].map((letter, i) => {
    const earlier = [...zones.slice(0, i)].filter((other) => other === letter).length;
    return `${cluster}-${letter}${earlier > 0 ? earlier + 1 : ""}`;
  });
}
