import { compareVersions } from "../../cluster/releases/releases.ts";
import { voting } from "../../topology/fleet.ts";
import type { Topology } from "../../topology/topology.ts";

/**
 * The oldest version of etcd that runs in a cluster; undefined where none does. etcd works as its oldest member does: so a
 * new replica of this version can always join, and never starts an upgrade.
 */
export function oldestEtcd(topology: Topology): string | undefined {
  const versions = voting(topology)
    .of(topology)
    .flatMap(({ etcdVersion }) => etcdVersion ?? []);
  return [...new Set(versions)].toSorted(compareVersions)[0];
}
