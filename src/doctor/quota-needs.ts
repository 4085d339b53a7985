import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { desiredTopology } from "../topology/desired.ts";
import { endpointTraits } from "../topology/endpoint/endpoint.ts";
import { instancesOf } from "../topology/fleet.ts";
import type { Instance } from "../topology/topology.ts";
import { desiredPools } from "../topology/workloads/pools.ts";
import type { Answers } from "./answers.ts";

/** What a cluster takes from one quota. */
export interface QuotaNeed {
  readonly metric: string;
  /** Of the region, or of the whole project. */
  readonly regional: boolean;
  readonly amount: number;
}

/** Series whose CPUs count together. Each other series has a quota of its own name. */
const sharedSeries = ["e2", "f1", "g1", "n1"];

/** The quota that each type of disk counts for, in GB. */
const diskQuota: Readonly<Record<string, string>> = {
  "pd-standard": "DISKS_TOTAL_GB",
  "pd-balanced": "SSD_TOTAL_GB",
  "pd-ssd": "SSD_TOTAL_GB",
};

/** Each node of the pools of a cluster. */
function nodesOf(spec: ClusterSpec): readonly Pick<Instance, "zone" | "machineType" | "bootDisk" | "etcdDisk">[] {
  return desiredPools(spec, "").flatMap(({ nodes, machineType, bootDisk }) =>
    Object.entries(nodes).flatMap(([zone, count]) =>
      Array.from({ length: count }, () => ({ zone, machineType, bootDisk })),
    ),
  );
}

/** What the replicas that do not exist yet will take, with the addresses of a cluster that does not exist yet. */
export function quotaNeeds(spec: ClusterSpec, { instances, machineTypes }: Answers): readonly QuotaNeed[] {
  const existing = "value" in instances ? instances.value : [];
  const fresh = instancesOf(desiredTopology(spec, "")).filter(({ instance }) => !existing.includes(instance.name));
  const needs = new Map<string, QuotaNeed>();
  const take = (metric: string | undefined, amount: number, regional = true) => {
    if (metric === undefined || amount === 0) return;
    needs.set(metric, { metric, regional, amount: (needs.get(metric)?.amount ?? 0) + amount });
  };
  // Nobody knows here which nodes a pool has already: a cluster that exists is asked about its replicas only.
  const nodes = existing.length > 0 ? [] : nodesOf(spec);
  for (const { zone, machineType, bootDisk, etcdDisk } of [...fresh.map(({ instance }) => instance), ...nodes]) {
    const answer = machineTypes[`${zone}/${machineType}`];
    const cpus = (answer !== undefined && "value" in answer && answer.value) || 0;
    const [series = ""] = machineType.split("-");
    take(sharedSeries.includes(series) ? "CPUS" : `${series.toUpperCase()}_CPUS`, cpus);
    take("CPUS_ALL_REGIONS", cpus, false);
    for (const { type, sizeGb } of [bootDisk, ...(etcdDisk ? [etcdDisk] : [])]) take(diskQuota[type], sizeGb);
  }
  const nat = spec.network.egress === "managedNat" ? 1 : 0;
  const endpoint = endpointTraits(spec.endpoint).externalAddress ? 1 : 0;
  if (existing.length === 0) take("STATIC_ADDRESSES", endpoint + nat);
  return [...needs.values()];
}
