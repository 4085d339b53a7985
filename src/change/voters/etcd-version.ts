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
  // Nearly always there is one. Comparing it with itself took a third of the planner's time.
  return [...new Set(versions)].toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }))[0];
}
