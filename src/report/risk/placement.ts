import { isArm, machineSize } from "../../cluster/file/machine-series.ts";
import { sorted } from "../../topology/sorted.ts";
import type { Pool, Topology } from "../../topology/topology.ts";
import { nameInFile, taintsOf } from "../../topology/workloads/pools.ts";
import { namedPhrase } from "../phrase/count-phrase.ts";
import { capacityOf, measurePhrase, mostNodes } from "../workers/capacity.ts";
import { formerPools } from "../workers/differences.ts";
import type { Stake } from "./kind.ts";

/**
 * Returns the ways in which pods may find no node after a plan (R18). A plan knows no pods, so it assumes that those of a pool
 * tolerate its taints and no others, and may select any of its labels.
 */
export function unplacedPods(from: Topology, to: Topology): readonly Stake[] {
  const hasNodes = (pool: Pool): boolean => mostNodes(pool) > 0;
  const [had, has] = [formerPools(from, to).filter(hasNodes), (to.pools ?? []).filter(hasNodes)];
  if (had.length === 0) return [];
  if (has.length === 0) return [{ kind: "workloads", text: "Leaves no worker node: all workloads stop" }];
  if (had.some(isUntainted) && !has.some(isUntainted)) {
    return [{ kind: "workloads", text: "Leaves no untainted node: workloads stop unless they tolerate the taints" }];
  }
  const shutOut = had.filter((old) => !has.some((pool) => admits(pool, old)));
  const others = had.filter((old) => !shutOut.includes(old));
  return [...shutOutPods(shutOut), ...lostLabels(others, has), ...lostCapacity(had, has), ...onlySpot(had, has)];
}

function repellingTaints(pool: Pool): readonly string[] {
  return taintsOf(pool).filter((taint) => !taint.endsWith(":PreferNoSchedule"));
}

function isUntainted(pool: Pool): boolean {
  return repellingTaints(pool).length === 0;
}

/** True if every pod that tolerates the taints of `old` tolerates those of `pool`. */
function admits(pool: Pool, old: Pool): boolean {
  return repellingTaints(pool).every((taint) => repellingTaints(old).includes(taint));
}

function shutOutPods(pools: readonly Pool[]): readonly Stake[] {
  if (pools.length === 0) return [];
  const whose = namedPhrase("pool", sorted(pools.map(nameInFile)));
  const text = `Leaves only nodes with new taints for the pods of ${whose}: they stop unless they tolerate these`;
  return [{ kind: "workloads", text }];
}

function labelsOf(pool: Pool): readonly string[] {
  const arch = isArm(pool.machineType) ? "arm64" : "amd64";
  return [...(pool.labels ?? []), `quorate.dev/pool=${nameInFile(pool)}`, `kubernetes.io/arch=${arch}`];
}

function lostLabels(had: readonly Pool[], has: readonly Pool[]): readonly Stake[] {
  const lost = sorted(
    had.flatMap((old) => {
      const reachable = new Set(has.filter((pool) => admits(pool, old)).flatMap(labelsOf));
      return labelsOf(old).filter((label) => !reachable.has(label));
    }),
  );
  const left = new Set(has.flatMap(labelsOf));
  const stake = (start: string, isLeft: boolean, unless: string): Stake[] => {
    const labels = lost.filter((label) => left.has(label) === isLeft);
    const pods = `pods that need ${labels.length === 1 ? "it" : "one"} cannot start${unless}`;
    return labels.length === 0
      ? []
      : [{ kind: "placement", text: `${start} ${namedPhrase("label", labels)}: ${pods}` }];
  };
  return [
    ...stake("Leaves no node with the", false, ""),
    ...stake("Leaves only nodes with new taints for the", true, " without a toleration"),
  ];
}

function lostCapacity(had: readonly Pool[], has: readonly Pool[]): readonly Stake[] {
  const text =
    decrease("workers", had, has) ?? decrease("untainted workers", had.filter(isUntainted), has.filter(isUntainted));
  return text === undefined ? [] : [{ kind: "capacity", text }];
}

function decrease(whose: string, had: readonly Pool[], has: readonly Pool[]): string | undefined {
  const [before, after] = [capacityOf(had), capacityOf(has)];
  const lower = (["cpus", "memoryGb"] as const)
    .filter((measure) => (after[measure] ?? Number.POSITIVE_INFINITY) < (before[measure] ?? 0))
    .map((measure) => measurePhrase(measure, { before, after }));
  if (lower.length > 0) return `Lowers the capacity of ${whose}: ${lower.join(", ")}`;
  const count = (pools: readonly Pool[], type: string): number =>
    capacityOf(pools.filter(({ machineType }) => machineType === type)).nodes;
  const types = sorted([...had, ...has].map(({ machineType }) => machineType));
  const changed = types.filter((type) => count(had, type) !== count(has, type));
  if (changed.every((type) => count(has, type) > count(had, type))) return undefined;
  const unknown = changed.filter((type) => machineSize(type).memoryGb === undefined);
  if (unknown.length > 0) return `May lower the capacity of ${whose}: the size of ${unknown.join(", ")} is unknown`;
  // Pools of unknown size that stay as they are must not hide what the others lose.
  const isChanged = ({ machineType }: Pool): boolean => changed.includes(machineType);
  if (changed.length === types.length) return undefined;
  return decrease(`${changed.join(" and ")} ${whose}`, had.filter(isChanged), has.filter(isChanged));
}

function onlySpot(had: readonly Pool[], has: readonly Pool[]): readonly Stake[] {
  const isReliable = (pool: Pool): boolean => isUntainted(pool) && !pool.spot;
  if (!had.some(isReliable) || has.some(isReliable)) return [];
  const text = "Leaves only Spot VMs for pods without tolerations: Compute Engine may stop all of them at any time";
  return [{ kind: "spot", text }];
}
