import type { ClusterSpec, ReplicaSpec } from "../cluster/cluster-spec.ts";
import { apiServerText } from "../cluster/file/api-server/api-server.ts";
import { backupSettingsOf } from "../cluster/file/backup.ts";
import { bootOf, fastestDisk } from "../cluster/file/boot.ts";
import { chartsText } from "../cluster/file/charts/charts-text.ts";
import { mirrorsText } from "../cluster/file/mirrors/mirrors.ts";
import { quotaBytes } from "../cluster/file/monitoring/quota.ts";
import { minorOf, nodeVersion } from "../cluster/releases/releases.ts";
import { endpointShape } from "./endpoint/endpoint.ts";
import { etcdHosts } from "./etcd-servers.ts";
import { byName } from "./fleet.ts";
import { desiredSettings } from "./settings.ts";
import { sorted } from "./sorted.ts";
import type { Disk, Instance, Topology } from "./topology.ts";
import { desiredPools } from "./workloads/pools.ts";

/** The etcd that new clusters run (docs/decisions/0030), unless the file names one. Clusters that exist keep theirs. */
export const etcdVersion = "3.6.16";

const bootDiskGb = 20;

/**
 * The topology that a cluster spec asks for, at rest. `startupScript`: what its instances run at every boot. `addOns`: what its
 * replicas keep in the cluster, if anything.
 */
export function desiredTopology(spec: ClusterSpec, startupScript: string, addOns?: string): Topology {
  const { etcd } = spec;
  const nodes = etcd.topology === "external" ? etcd.nodes : undefined;
  const instances = (specs: readonly ReplicaSpec[], more: (spec: ReplicaSpec) => Partial<Instance>) =>
    byName(specs.map((each, index) => ({ ...desiredInstance(spec, each, index === 0), startupScript, ...more(each) })));
  const backup = etcd.backup && { backup: JSON.stringify(backupSettingsOf(etcd.backup)) };
  const quota = etcd.quota && { etcdQuota: quotaBytes(etcd.quota) };
  const member = ({ machineType }: ReplicaSpec) => ({
    etcdVersion: etcd.version ?? etcdVersion,
    etcdDisk: etcdDisk(spec, machineType),
    ...backup,
    ...quota,
  });
  const server = addOns === undefined ? {} : { addOns };
  const { replicas } = spec.controlPlane;
  const apiServer = apiServerText(spec.controlPlane.apiServer);
  return {
    settings: desiredSettings(spec),
    replicas: instances(replicas, (each) => ({
      ...server,
      ...emulation(spec),
      ...(apiServer === undefined ? {} : { apiServer }),
      ...(spec.addons.charts.length === 0 ? {} : { charts: chartsText(spec.addons.charts) }),
      ...(nodes === undefined ? member(each) : { etcdServers: etcdHosts(nodes) }),
    })),
    ...(nodes && { etcdNodes: instances(nodes, member) }),
    orphans: [],
    members: sorted((nodes ?? replicas).map(({ name }) => name)),
    remove: [],
    endpoint: endpointShape(spec.endpoint.kind).desired(spec.endpoint, spec.controlPlane.replicas),
    secretAccess: "none",
    ...(spec.workers.length > 0 ? { pools: desiredPools(spec, startupScript) } : {}),
  };
}

function monitoringText({ workers }: ClusterSpec): string {
  const sizes = byName(workers).map(({ name, size, autoscale }) => [name, size ?? autoscale?.min ?? 0]);
  return JSON.stringify({ pools: Object.fromEntries(sizes) });
}

/** Returns the versions of a replica whose control plane is ahead of its kubelet. */
function emulation({ kubernetesVersion, emulatedVersion }: ClusterSpec): Partial<Instance> {
  if (emulatedVersion === undefined) return {};
  return { kubernetesVersion, emulatedVersion: `1.${minorOf(emulatedVersion)}`, kubeletVersion: emulatedVersion };
}

function etcdDisk({ etcd }: ClusterSpec, machineType: string): Disk {
  return { type: etcd.disk.type ?? fastestDisk(machineType), sizeGb: etcd.disk.sizeGb };
}

function desiredInstance(
  spec: ClusterSpec,
  { name, zone, machineType }: ReplicaSpec,
  first: boolean,
): Omit<Instance, "startupScript"> {
  const mirrors = mirrorsText(spec.mirrors);
  return {
    name,
    zone,
    role: first ? "init" : "join",
    kubernetesVersion: nodeVersion(spec),
    machineType,
    ...bootOf(spec.image, machineType, bootDiskGb),
    ...(mirrors && { mirrors }),
    ...(spec.addons.monitoring && { monitoring: monitoringText(spec) }),
    running: true,
    deletionProtection: spec.deletionProtection,
  };
}
