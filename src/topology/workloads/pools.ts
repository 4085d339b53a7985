import type { ClusterSpec } from "../../cluster/cluster-spec.ts";
import { bootOf } from "../../cluster/file/boot.ts";
import { mirrorsText } from "../../cluster/file/mirrors/mirrors.ts";
import { nodeVersion } from "../../cluster/releases/releases.ts";
import { withGroupScripts } from "../agent.ts";
import { byName } from "../fleet.ts";
import { groupName, logicalId, metadataKey, resourceType } from "../names.ts";
import { type Attributes, baseName, type View } from "../resource.ts";
import { sorted } from "../sorted.ts";
import type { StatusReport } from "../status-report.ts";
import type { Pool, Topology } from "../topology.ts";
import { addOnNames } from "./add-ons.ts";
import { boundsOf } from "./autoscaling.ts";

/** The pools that a cluster spec asks for. */
export function desiredPools(spec: ClusterSpec, startupScript: string): readonly Pool[] {
  const mirrors = mirrorsText(spec.mirrors);
  return byName(
    spec.workers.map(
      ({ name, zones, size = 0, autoscale, machineType, diskSizeGb, labels, taints, ...pool }): Pool => ({
        name,
        nodes: spread(autoscale?.min ?? size, zones),
        ...(autoscale && { maxNodes: spread(autoscale.max, zones) }),
        kubernetesVersion: nodeVersion(spec),
        machineType,
        ...bootOf(spec.image, machineType, diskSizeGb),
        startupScript,
        ...registration(
          Object.entries(labels).map(([key, value]) => `${key}=${value}`),
          taints,
        ),
        ...(mirrors && { mirrors }),
        ...(pool.spot ? { spot: true } : {}),
        ...(pool.autoRepair ? { autoRepair: true } : {}),
        ...(pool.serviceAccount ? { serviceAccount: pool.serviceAccount } : {}),
      }),
    ),
  );
}

/** What Nodes say of themselves when they join. */
function registration(labels: readonly string[], taints: readonly string[]): Pick<Pool, "labels" | "taints"> {
  return {
    ...(labels.length > 0 ? { labels: sorted(labels) } : {}),
    ...(taints.length > 0 ? { taints: sorted(taints) } : {}),
  };
}

/** So many nodes over these zones: none has two more than another. */
function spread(size: number, zones: readonly string[]): Record<string, number> {
  const each = Math.floor(size / zones.length);
  return Object.fromEntries(sorted(zones).map((zone, index) => [zone, each + (index < size % zones.length ? 1 : 0)]));
}

/**
 * What an interrupted creation or deletion has left of pools, where there is no replica: an empty list stands for what nodes join by.
 * Undefined where there is nothing.
 */
export function leftPools(view: View): readonly Pool[] | undefined {
  const pools = observePools(view);
  const shared = [
    view.has(resourceType.serviceAccount, logicalId.workers),
    view.has(resourceType.firewall, logicalId.workers),
    view.has(resourceType.firewall, logicalId.workersHealth),
    view.has(resourceType.secret, logicalId.caCertificate),
  ];
  return shared.includes(true) || pools.length > 0 ? pools : undefined;
}

/** The pools that resources show. */
export function observePools(view: View): readonly Pool[] {
  const groups = view.ofType(resourceType.groupManager);
  const pools = view.ofType(resourceType.template).map(([id, template]): Pool => {
    const metadata = template.map("metadata");
    const name = metadata.text(metadataKey.pool);
    const boot = template.block("disk");
    const own = groups.filter(([group]) => group.startsWith(`${id}_`));
    const byZone = <Value>(read: (group: Attributes) => Value) =>
      Object.fromEntries(own.map(([, group]) => [baseName(group.text("zone")), read(group)]));
    const listed = (key: string) => metadata.text(key).split(",").filter(Boolean);
    const scriptOf = (group: Attributes) =>
      group.block("all_instances_config").map("metadata").text(metadataKey.startupScript) || null;
    const pool: Pool = {
      name,
      ...(metadata.has(metadataKey.kubeEnv)
        ? { nodes: byZone((group) => boundsOf(group).min), maxNodes: byZone((group) => boundsOf(group).max) }
        : { nodes: byZone((group) => group.number("target_size")) }),
      kubernetesVersion: metadata.text(metadataKey.kubernetesVersion),
      machineType: baseName(template.text("machine_type")),
      image: metadata.text(metadataKey.image),
      startupScript: metadata.text(metadataKey.startupScript),
      bootDisk: { type: baseName(boot.text("disk_type")), sizeGb: boot.number("disk_size_gb") },
      ...registration(listed(metadataKey.labels), listed(metadataKey.taints)),
      ...(template.block("scheduling").text("provisioning_model") === "SPOT" ? { spot: true } : {}),
      ...(metadata.has(metadataKey.mirrors) ? { mirrors: metadata.text(metadataKey.mirrors) } : {}),
      ...(metadata.has(metadataKey.healthPort) ? { autoRepair: true } : {}),
      ...(metadata.has(metadataKey.serviceAccount)
        ? { serviceAccount: metadata.text(metadataKey.serviceAccount) }
        : {}),
    };
    return withGroupScripts(pool, byZone(scriptOf));
  });
  return byName(pools);
}

/** The pool's name in the file, also of one that has taken the place of another. */
export function nameInFile({ name }: Pick<Pool, "name">): string {
  return name.split("-")[0] ?? name;
}

/** Returns a pool's taints in one spelling: `a=:NoSchedule` is `a:NoSchedule`. The pool keeps the one that its template has. */
export function taintsOf({ taints = [] }: Pick<Pool, "taints">): readonly string[] {
  return sorted(taints.map((taint) => taint.replace("=:", ":")));
}

/** What a new pool is called that the file has under this name, beside those that are there. */
export function freeName(name: string, there: readonly Pick<Pool, "name">[]): string {
  const versions = there.filter((pool) => nameInFile(pool) === name);
  if (versions.length === 0) return name;
  return `${name}-${Math.max(...versions.map((pool) => Number(pool.name.split("-")[1] ?? 1))) + 1}`;
}

/** How many nodes a pool has in all zones. */
export function sizeOf({ nodes }: Pick<Pool, "nodes">): number {
  return Object.values(nodes).reduce((sum, count) => sum + count, 0);
}

/** A pool's size as people say it: `1 node`, `0 to 9 nodes`. */
export function sizePhrase(pool: Pick<Pool, "nodes" | "maxNodes">): string {
  const size = sizeOf(pool);
  if (pool.maxNodes) return `${size} to ${sizeOf({ nodes: pool.maxNodes })} nodes`;
  return `${size} ${size === 1 ? "node" : "nodes"}`;
}

/** The groups of a pool that have nodes, by the names that people read, each with how many it has. */
export function sizesOfGroups({ name, nodes }: Pick<Pool, "name" | "nodes">): readonly (readonly [string, number])[] {
  return Object.entries(nodes).flatMap(([zone, count]) => (count > 0 ? [[groupName(name, zone), count]] : []));
}

/** The groups of a pool that may have nodes: of an autoscaled one, all. */
export function groupsOf(pool: Pick<Pool, "name" | "nodes" | "maxNodes">): readonly string[] {
  if (pool.maxNodes) return Object.keys(pool.nodes).map((zone) => groupName(pool.name, zone));
  return sizesOfGroups(pool).map(([group]) => group);
}

/** How many nodes of some groups are ready, by what replicas report: the one that has seen most counts. null where nobody says. */
export function readyNodes(groups: readonly string[], reports: readonly StatusReport[]): number | null {
  const known = reports.flatMap(({ nodes }) => (nodes ? [nodes] : []));
  if (known.length === 0) return null;
  return groups.reduce((sum, group) => sum + Math.max(...known.map((nodes) => nodes[group] ?? 0)), 0);
}

/** What the replicas keep in the cluster so that nodes can join. */
export const admission = "workers";

/** Whether nodes of pools may join: some replica's metadata says so, or there are pools, or what they need. */
export function admitsWorkers({ replicas, pools }: Pick<Topology, "replicas" | "pools">): boolean {
  return pools !== undefined || replicas.some((replica) => addOnNames(replica).includes(admission));
}

/** Returns a pool's machine type for people, such as `e2-standard-4, Spot`. */
export function machinePhrase({ machineType, spot }: Pool): string {
  return spot ? `${machineType}, Spot` : machineType;
}
