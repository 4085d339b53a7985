import { grants } from "../grants.ts";
import type { Problem } from "../problem.ts";
import type { Rule } from "./rule.ts";

/** Either the file says how many nodes a pool has, or the autoscaler does. */
const sizeOrAutoscale: Rule = ({ spec }) =>
  (spec?.workers ?? []).flatMap((pool, index) => {
    if (pool === undefined || Object.hasOwn(pool, "size") !== Object.hasOwn(pool, "autoscale")) return [];
    const message = `The pool has ${"size" in pool ? "both size and" : "neither size nor"} autoscale`;
    const remedy = "Write one of them, such as size: 3 or autoscale: { min: 0, max: 9 }";
    return at([index], { code: "Q120", message, remedy });
  });

const bounds: Rule = ({ spec }) =>
  (spec?.workers ?? []).flatMap((pool, index) => {
    const { min = 0, max } = pool?.autoscale ?? {};
    const least = Math.max(min, pool?.zones?.length ?? 0);
    if (max === undefined || max >= least) return [];
    const message = `A maximum of ${max} is less than ${max < min ? "the minimum" : "one node for each zone"}`;
    return at([index, "autoscale", "max"], { code: "Q121", message, remedy: `Write ${least} or more` });
  });

/** What the IDs of a cluster's own accounts end in. Some may read its keys, and pods on a node's network get the node's token. */
const ownAccounts = ["replicas", "etcd", "workers", ...Object.values(grants).map(({ account }) => account)];

const accountOfUser: Rule = ({ metadata, spec }) =>
  (spec?.workers ?? []).flatMap((pool, index) => {
    const id = pool?.serviceAccount;
    if (!ownAccounts.some((end) => id === `${metadata?.name}-${end}`)) return [];
    const message = `${id} is one of the cluster's own service accounts`;
    const remedy = "Name an account that you have made for these nodes, or leave the key out";
    return at([index, "serviceAccount"], { code: "Q122", message, remedy });
  });

function at(path: readonly (string | number)[], problem: Problem) {
  return [{ path: ["spec", "workers", ...path], problem }];
}

/** How many nodes pools have, and as whom these run. */
export const poolRules: readonly Rule[] = [sizeOrAutoscale, bounds, accountOfUser];
