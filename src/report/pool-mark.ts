import { isDeepStrictEqual } from "node:util";
import type { Topology } from "../topology/topology.ts";
import { nodesPhrase } from "./phrase/pool-phrase.ts";
import type { Sign } from "./sign.ts";

/** A pool as a picture shows it. */
interface PoolMark {
  readonly name: string;
  /** How it differs from the topology beside this one. */
  readonly sign: Sign;
  /** Such as `0 to 9 nodes (e2-standard-4) in b, c, d`. */
  readonly nodes: string;
}

/** The pools on one side of a change. */
export function poolMarks(
  topology: Topology | null,
  other: Topology | null,
  side: "before" | "after",
): readonly PoolMark[] {
  return (topology?.pools ?? []).map((pool) => {
    const beside = other?.pools?.find(({ name }) => name === pool.name);
    const alone = side === "before" ? "-" : "+";
    const kept = side === "before" || isDeepStrictEqual(pool, beside) ? " " : "~";
    return { name: `pool ${pool.name}`, sign: beside ? kept : alone, nodes: nodesPhrase(pool) };
  });
}
