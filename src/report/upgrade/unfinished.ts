import { allInstances, voting } from "../../topology/fleet.ts";
import type { Topology } from "../../topology/topology.ts";
import { controlPlaneVersion, kubeletVersion } from "../../topology/upgrade/versions.ts";

/**
 * Returns who has which version in the middle of an upgrade, such as "kubelets: 1.37.3 (prod-b); 1.36.3 (web)". `etcdVersion` is the
 * file's: without one, an apply leaves members that differ as they are.
 */
export function unfinishedUpgrade(topology: Topology, etcdVersion?: string): string[] {
  const { replicas, pools = [] } = topology;
  const controlPlanes = grouped(replicas, controlPlaneVersion);
  const kubelets = grouped([...allInstances(topology), ...pools], kubeletVersion);
  const members = grouped(voting(topology).of(topology), (member) => member.etcdVersion ?? "unknown");
  const kubeletsLag = replicas.some(
    (replica) => replica.emulatedVersion === undefined && kubeletVersion(replica) !== replica.kubernetesVersion,
  );
  return [
    ...(controlPlanes.length > 1 ? [`control planes: ${controlPlanes.join("; ")}`] : []),
    ...(kubelets.length > 1 || kubeletsLag ? [`kubelets: ${kubelets.join("; ")}`] : []),
    ...(members.length > 1 && etcdVersion !== undefined ? [`etcd: ${members.join("; ")}`] : []),
  ];
}

function grouped<T extends { readonly name: string }>(all: readonly T[], versionOf: (each: T) => string): string[] {
  return [...new Set(all.map(versionOf))].map((version) => {
    const names = all.filter((each) => versionOf(each) === version).map(({ name }) => name);
    return `${version} (${names.join(", ")})`;
  });
}
