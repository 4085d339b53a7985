import type { Pool, Topology } from "../../topology/topology.ts";
import { machinePhrase, nameInFile, sizePhrase } from "../../topology/workloads/pools.ts";

/** Such as `0 to 9 nodes (e2-standard-4) in b, c, d`. */
export function nodesPhrase(pool: Pool): string {
  const letters = Object.keys(pool.nodes).map((zone) => zone.slice(-1));
  return `${sizePhrase(pool)} (${machinePhrase(pool)}) in ${letters.sort().join(", ")}`;
}

/**
 * The pools before and after a change, by their names in the file; empty without any. Those that change come first, because a long
 * line is cut.
 */
export function poolsPhrase(from: Topology | null, to: Topology | null): string {
  const [before, after] = [from?.pools ?? [], to?.pools ?? []];
  const words = (pools: readonly Pool[]) => pools.map(nodesPhrase).join(" and ") || "none";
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
