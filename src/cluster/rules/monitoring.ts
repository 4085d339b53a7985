import { secretsIn } from "../file/charts/secret-values.ts";
import { metricsPort, monitoringRelease } from "../file/monitoring/monitoring.ts";
import { internetShare } from "../file/ranges.ts";
import type { Rule } from "./rule.ts";

const path = ["spec", "addons", "monitoring"];

const rangesArePrivate: Rule = ({ spec }) =>
  (spec?.addons?.monitoring?.allowedCidrs ?? []).flatMap((range, index) => {
    if (range === undefined || internetShare([range]) === 0) return [];
    const message = `${range} is not a private range, and the metrics port has neither TLS nor a login`;
    const remedy = "List ranges within 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16";
    return [{ path: [...path, "allowedCidrs", index], problem: { code: "Q144", message, remedy } }];
  });

const portIsFree: Rule = ({ spec }) => {
  if (spec?.addons?.monitoring === undefined || spec.endpoint?.port !== metricsPort) return [];
  const message = `Port ${metricsPort} is the metrics port of every replica`;
  const remedy = "Choose another port, or remove spec.addons.monitoring";
  return [{ path: ["spec", "endpoint", "port"], problem: { code: "Q038", message, remedy } }];
};

const hasNodes: Rule = ({ spec }) => {
  if (spec?.addons?.monitoring?.install !== true || spec.workers?.length !== 0) return [];
  const message = "Prometheus needs worker nodes, and the file has no pool";
  const remedy = "Add a pool to spec.workers, or write install: false and run your own Prometheus";
  return [{ path, problem: { code: "Q145", message, remedy } }];
};

const isInstalledOnce: Rule = ({ spec }) =>
  (spec?.addons?.monitoring?.install ? (spec.addons.charts ?? []) : []).flatMap((each, index) => {
    if (each?.name !== monitoringRelease && !each?.chart?.endsWith("/kube-prometheus-stack")) return [];
    const message = `spec.addons.monitoring already installs kube-prometheus-stack, as the release ${monitoringRelease}`;
    const remedy = "Rename another chart. For the same one, move its values to spec.addons.monitoring.values";
    return [{ path: ["spec", "addons", "charts", index], problem: { code: "Q110", message, remedy } }];
  });

const hasNoSecrets: Rule = ({ spec }) => secretsIn(spec?.addons?.monitoring?.values, [...path, "values"]);

export const monitoringRules: readonly Rule[] = [rangesArePrivate, portIsFree, hasNodes, isInstalledOnce, hasNoSecrets];
