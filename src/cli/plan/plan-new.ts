import { diagnosticsOf, isBad, isValid, readClusterFiles, specOf } from "../../adapters/cluster-files.ts";
import { compareSpecs } from "../../propose/compare-specs.ts";
import { type ClusterPlans, inTurn, planOf } from "./plan-clusters.ts";

/** Plans the creation of each cluster from its file alone. Reads no state, so it does not notice a cluster that exists. */
export async function planNew(paths: readonly string[]): Promise<ClusterPlans> {
  const files = await readClusterFiles(paths);
  return {
    plans: inTurn(files.filter(isValid), (file) => planOf(file, compareSpecs(null, specOf(file)))),
    diagnostics: diagnosticsOf(files.filter(isBad)),
    files,
  };
}
