import { machineSize } from "../../cluster/file/machine-series.ts";
import type { Plan } from "../../plan/plan.ts";
import type { Pool } from "../../topology/topology.ts";
import { sizeOf } from "../../topology/workloads/pools.ts";

/** What pools have together, autoscaled ones at their maximum. null if a machine type's name does not tell. */
interface Capacity {
  readonly nodes: number;
  readonly cpus: number | null;
  readonly memoryGb: number | null;
  readonly diskGb: number;
}

/** The workers' capacity at both ends of a plan, and the highest value of each measure at any step. */
interface CapacityChange {
  readonly before: Capacity;
  readonly peak: Capacity;
  readonly after: Capacity;
}

/** Returns how many nodes a pool can have. */
export function mostNodes({ nodes, maxNodes = nodes }: Pool): number {
  return sizeOf({ nodes: maxNodes });
}

/** Adds up the capacity of pools. */
export function capacityOf(pools: readonly Pool[] = []): Capacity {
  const used = pools.filter((pool) => mostNodes(pool) > 0);
  const total = (ofNode: (pool: Pool) => number): number =>
    Math.round(used.reduce((sum, pool) => sum + mostNodes(pool) * ofNode(pool), 0) * 100) / 100;
  const ifKnown = (measure: "cpus" | "memoryGb"): number | null => {
    const sum = total(({ machineType }) => machineSize(machineType)[measure] ?? Number.NaN);
    return Number.isNaN(sum) ? null : sum;
  };
  return {
    nodes: total(() => 1),
    cpus: ifKnown("cpus"),
    memoryGb: ifKnown("memoryGb"),
    diskGb: total(({ bootDisk }) => bootDisk.sizeGb),
  };
}

/** Returns how a plan changes the workers' capacity. */
export function capacityChange({ from, steps }: Plan): CapacityChange {
  const before = capacityOf(from?.pools);
  const moments = steps.map(({ after }) => capacityOf(after?.pools));
  return { before, peak: moments.reduce(larger, before), after: moments.at(-1) ?? before };
}

function larger(a: Capacity, b: Capacity): Capacity {
  const ifKnown = (x: number | null, y: number | null): number | null =>
    x === null || y === null ? null : Math.max(x, y);
  return {
    nodes: Math.max(a.nodes, b.nodes),
    cpus: ifKnown(a.cpus, b.cpus),
    memoryGb: ifKnown(a.memoryGb, b.memoryGb),
    diskGb: Math.max(a.diskGb, b.diskGb),
  };
}

const measures = {
  cpus: { label: "CPUs", unit: "" },
  memoryGb: { label: "memory", unit: " GB" },
  diskGb: { label: "disks", unit: " GB" },
} as const;

/** Describes one measure, such as `memory 96 → 192 GB (peak 288 GB)`. The peak is named if it exceeds both ends. */
export function measurePhrase(
  measure: keyof typeof measures,
  change: Pick<CapacityChange, "before" | "after"> & Partial<CapacityChange>,
): string {
  const { label, unit } = measures[measure];
  const [before, after, peak] = [change.before[measure], change.after[measure], change.peak?.[measure] ?? 0];
  const amount = (value: number | null): string => (value === null ? "unknown" : `${value}${unit}`);
  const start = before === after ? "" : `${before === null || after === null ? amount(before) : before} → `;
  const top = peak > Math.max(before ?? 0, after ?? 0) ? ` (peak ${amount(peak)})` : "";
  return `${label} ${start}${amount(after)}${top}`;
}

/** Describes the workers' CPUs, memory and disks during a plan; empty if it changes none of them. */
export function capacityPhrase(plan: Plan): string {
  const change = capacityChange(plan);
  const { before, peak, after } = change;
  if (before.nodes === peak.nodes && before.nodes === after.nodes) return "";
  const isAutoscaled = [plan.from, plan.to].some((topology) => topology?.pools?.some(({ maxNodes }) => maxNodes));
  const parts = (["cpus", "memoryGb", "diskGb"] as const).map((measure) => measurePhrase(measure, change));
  return `${parts.join(", ")}${isAutoscaled ? "; autoscaled pools at their maximum" : ""}`;
}
