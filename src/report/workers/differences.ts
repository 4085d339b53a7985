import type { Plan } from "../../plan/plan.ts";
import type { Pool, Topology } from "../../topology/topology.ts";
import { nameInFile, taintsOf } from "../../topology/workloads/pools.ts";
import { namedPhrase } from "../phrase/count-phrase.ts";

/** A pool whose nodes are all replaced, by its name in the file. */
interface ReplacedPool {
  readonly name: string;
  /** Such as `becomes Spot`. */
  readonly differences: readonly string[];
}

/** Returns the pools that a plan starts from, without the successors that an interrupted replacement has created. */
export function formerPools({ pools: had = [] }: Topology, { pools: has = [] }: Topology): readonly Pool[] {
  const leaving = had.filter(({ name }) => has.every((pool) => pool.name !== name));
  return had.filter((pool) => leaving.includes(pool) || !leaving.map(nameInFile).includes(nameInFile(pool)));
}

/** Returns the pools that a plan replaces, with what differs between the old and the new one. */
export function replacedPools({ from, to, steps }: Plan): readonly ReplacedPool[] {
  if (from === null || to === null || steps.length === 0) return [];
  const former = formerPools(from, to);
  return (to.pools ?? []).flatMap((is) => {
    const name = nameInFile(is);
    const was = former.filter((pool) => nameInFile(pool) === name && pool.name !== is.name);
    return was.length === 0 ? [] : [{ name, differences: [...new Set(was.flatMap((old) => differences(old, is)))] }];
  });
}

function differences(was: Pool, is: Pool): readonly string[] {
  const flag = (read: (pool: Pool) => unknown, on: string, off: string): string[] =>
    Boolean(read(was)) === Boolean(read(is)) ? [] : [read(is) ? on : off];
  const value = (label: string, read: (pool: Pool) => string | number, unit = ""): string[] =>
    read(was) === read(is) ? [] : [`${label} ${read(was)} → ${read(is)}${unit}`];
  const list = (noun: string, read: (pool: Pool) => readonly string[]): string[] => {
    const only = (verb: string, here: Pool, there: Pool): string[] => {
      const items = read(here).filter((item) => !read(there).includes(item));
      return items.length === 0 ? [] : [`${verb} the ${namedPhrase(noun, items)}`];
    };
    return [...only("gains", is, was), ...only("loses", was, is)];
  };
  const zones = ({ nodes }: Pool): string =>
    Object.keys(nodes)
      .map((zone) => zone.slice(-1))
      .sort()
      .join("+");
  return [
    ...flag(({ spot }) => spot, "becomes Spot", "is no longer Spot"),
    ...list("taint", taintsOf),
    ...value("machine type", ({ machineType }) => machineType),
    ...value("disk", ({ bootDisk }) => bootDisk.sizeGb, " GB"),
    ...value("disk type", ({ bootDisk }) => bootDisk.type),
    ...value("service account", ({ serviceAccount = "shared" }) => serviceAccount),
    ...flag(({ maxNodes }) => maxNodes, "becomes autoscaled", "is no longer autoscaled"),
    ...flag(({ autoRepair }) => autoRepair, "turns auto repair on", "turns auto repair off"),
    ...value("zones", zones),
    ...value("Kubernetes", ({ kubernetesVersion }) => kubernetesVersion),
    ...value("image", ({ image }) => image),
    ...(was.mirrors === is.mirrors ? [] : ["other mirrors"]),
    ...list("label", ({ labels = [] }) => labels),
  ];
}

/** Describes the replaced pools in one line, such as `general: becomes Spot, disk 100 → 50 GB`; empty without any. */
export function differencesPhrase(plan: Plan): string {
  return replacedPools(plan)
    .map(({ name, differences }) => `${name}: ${differences.join(", ") || "same settings"}`)
    .join("; ");
}
