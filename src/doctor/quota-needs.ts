import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { hasGpus } from "../cluster/file/machine-series.ts";
import { endpointTraits } from "../topology/endpoint/endpoint.ts";
import { nameInFile } from "../topology/workloads/pools.ts";
import type { CapacityAnswers } from "./answers.ts";
import { isSame, type Machines, placeOf } from "./machines.ts";

/** Amounts by the metric of their quota, such as `CPUS`. */
export type QuotaNeeds = ReadonlyMap<string, number>;

/** The only metric here that counts for the whole project. */
export const allRegions = "CPUS_ALL_REGIONS";
/** Stands for the quotas of the GPU models, which Quorate does not count. */
export const gpus = "GPUS";

/** Series whose CPUs count together. Each other series has a quota of its own name. */
const sharedSeries = ["custom", "e2", "f1", "g1", "g2", "n1"];

/** The quota that each type of disk counts for, in GB. */
const diskQuota: Readonly<Record<string, string>> = {
  "pd-standard": "DISKS_TOTAL_GB",
  "pd-balanced": "SSD_TOTAL_GB",
  "pd-ssd": "SSD_TOTAL_GB",
  "hyperdisk-balanced": "HDB_TOTAL_GB",
};

/** Returns what machines take from quotas, minus what `freed` gives back. CPUs of a type that Google did not describe count as 0. */
export function usageOf(
  machines: readonly Machines[],
  freed: readonly Machines[],
  answers: CapacityAnswers,
): Map<string, number> {
  const { machineTypes, quotas } = answers;
  // Spot VMs count against the ordinary quotas until a project is granted this one.
  const hasSpotQuota =
    "value" in quotas && quotas.value.some(({ metric, limit }) => metric === "PREEMPTIBLE_CPUS" && limit > 0);
  const usage = new Map<string, number>();
  for (const each of [...machines, ...freed.map((gone) => ({ ...gone, count: -gone.count }))]) {
    const take = (metric: string, amount: number) => usage.set(metric, (usage.get(metric) ?? 0) + amount * each.count);
    const answer = machineTypes[placeOf(each)];
    const cpus = (!each.stopped && answer !== undefined && "value" in answer && answer.value) || 0;
    const [series = ""] = each.machineType.split("-");
    const ordinary = sharedSeries.includes(series) ? "CPUS" : `${series.toUpperCase()}_CPUS`;
    take(each.spot && hasSpotQuota ? "PREEMPTIBLE_CPUS" : ordinary, cpus);
    if (!(each.spot && hasSpotQuota)) take(allRegions, cpus);
    if (hasGpus(each.machineType)) take(gpus, 1);
    for (const { type, sizeGb } of each.disks) take(diskQuota[type] ?? type, sizeGb);
  }
  return usage;
}

/**
 * Returns what `wanted` takes beyond the machines that exist, which Google counts as used already. `observed` is what Terraform's
 * state has. Without it, a pool's nodes are known by the pool's name in the file.
 */
export function quotaNeeds(
  wanted: readonly Machines[],
  observed: readonly Machines[] | undefined,
  answers: CapacityAnswers,
): Map<string, number> {
  const instances = "value" in answers.instances ? answers.instances.value : [];
  const nodes = answers.nodes !== undefined && "value" in answers.nodes ? answers.nodes.value : [];
  const countOf = (each: Machines): number => {
    if (!each.isPool) return instances.includes(each.name) ? 1 : 0;
    const isOfPool = (pool: string) => (observed ? pool : nameInFile({ name: pool })) === each.name;
    return nodes.filter((node) => isOfPool(node.pool) && placeOf(node) === placeOf(each)).length;
  };
  const known = [...(observed ?? []), ...wanted.filter((each) => !observed?.some((other) => isSame(each, other)))];
  const existing = known.map((each) => {
    // No plan frees the nodes that the autoscaler has added to a pool that stays.
    const minimum = wanted.find((other) => other.autoscaled && isSame(each, other))?.count;
    return { ...each, count: Math.min(countOf(each), minimum ?? Number.POSITIVE_INFINITY) };
  });
  return usageOf(wanted, existing, answers);
}

/** Returns how many external addresses a new cluster reserves. */
export function addressesOf(spec: ClusterSpec): number {
  return Number(spec.network.egress === "managedNat") + Number(endpointTraits(spec.endpoint).externalAddress);
}
