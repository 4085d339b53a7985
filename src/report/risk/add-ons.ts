import type { Topology } from "../../topology/topology.ts";
import { addOnNames, noBalancers } from "../../topology/workloads/add-ons.ts";
import { admission } from "../../topology/workloads/pools.ts";
import type { Stake } from "./kind.ts";

/** Add-ons that the cluster has no more afterwards. */
export function lostAddOns(from: Topology, to: Topology): readonly Stake[] {
  const [had, has] = [from, to].map(({ replicas }) => new Set(replicas.flatMap(addOnNames)));
  // What lets nodes join goes with the last of them. Nobody needs what an interrupted deletion has left.
  const lost = [...(had ?? [])].filter((name) => ![admission, noBalancers].includes(name) && has?.has(name) !== true);
  return lost.length === 0 ? [] : [{ kind: "addOn", text: `Removes ${lost.join(", ")}, which pods may need` }];
}
