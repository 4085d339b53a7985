import { isNetworkChart } from "../file/charts/charts.ts";
import type { Rule } from "./rule.ts";

const remedy = "Write addons.network: flannel, or install a network plugin: as a chart, or while the first apply waits";

function lacksNetwork(spec: Parameters<Rule>[0]["spec"]): boolean {
  return spec?.addons?.network === "none" && !spec.addons.charts?.some(isNetworkChart);
}

/** Nodes are ready only when pods have a network, and a plan waits for its nodes. */
export const nodesHaveNetwork: Rule = ({ spec }) => {
  if (spec?.workers === undefined || spec.workers.length === 0 || !lacksNetwork(spec)) return [];
  const message = "Nodes do not become ready without a pod network (CNI), and the apply waits for them";
  return [{ path: ["spec", "workers"], problem: { code: "Q088", message, remedy } }];
};

/** The same for the pods of metrics-server. */
export const metricsHaveNetwork: Rule = ({ spec }) => {
  if (spec?.addons?.metricsServer !== true || !lacksNetwork(spec)) return [];
  const message = "metrics-server does not become ready without a pod network (CNI), and the apply waits for it";
  return [{ path: ["spec", "addons", "metricsServer"], problem: { code: "Q088", message, remedy } }];
};
