import type { Pool, Topology } from "../../topology/topology.ts";
import { nameInFile, sizeOf } from "../../topology/workloads/pools.ts";
import { counted } from "./count-phrase.ts";

/** "3 nodes (e2-standard-4, Spot)". */
function nodesPhrase(pool: Pool): string {
  return `${counted(sizeOf(pool), "node")} (${pool.machineType}${pool.spot ? ", Spot" : ""})`;
}

/** Where a pool has nodes: "in zones b, c". Empty where it has none. */
function poolZonesPhrase({ nodes }: Pool): string {
  const letters = Object.entries(nodes).flatMap(([zone, count]) => (count > 0 ? [zone.slice(-1)] : []));
  return letters.length === 0 ? "" : `in zone${letters.length === 1 ? "" : "s"} ${letters.sort().join(", ")}`;
}

/**
 * The pools before and after a change, by their names in the file; empty without any. Those that change come first, because a long
 * line is cut.
 */
export function poolsPhrase(from: Topology | null, to: Topology | null): string {
  const [before, after] = [from?.pools ?? [], to?.pools ?? []];
  const words = (pools: readonly Pool[]) =>
    pools.map((pool) => `${nodesPhrase(pool)} ${poolZonesPhrase(pool)}`.trim()).join(" and ") || "none";
  const parts = [...new Set([...before, ...after].map(nameInFile))].map((name) => {
    const [was = [], is = []] = [before, after].map((pools) => pools.filter((pool) => nameInFile(pool) === name));
    const isReplaced = was.length > 0 && is.some((pool) => was.every((old) => old.name !== pool.name));
    const ends = [...new Set([words(was), words(is)])];
    return {
      text: `${name}: ${ends.join(" → ")}${isReplaced ? ", all new" : ""}`,
      stays: ends.length === 1 && !isReplaced,
    };
  });
  return parts
    .sort((a, b) => Number(a.stays) - Number(b.stays))
    .map(({ text }) => text)
    .join("; ");
}
