import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { monitoringRelease } from "../cluster/file/monitoring/monitoring.ts";
import { desiredPools } from "../topology/workloads/pools.ts";
import dashboard from "./dashboard.json" with { type: "json" };
import { ruleGroups } from "./rules.ts";
import { scrapeConfigs } from "./targets.ts";

const version = "87.19.2";
const digest = "sha256:b846cc368aaafd122148c8eec9b361d3893c6068d6301ec20d41c8023dcd8c88";

type Chart = ClusterSpec["addons"]["charts"][number];

/** Returns the spec with kube-prometheus-stack among its charts, if `addons.monitoring` installs that. */
export function withMonitoringChart(spec: ClusterSpec): ClusterSpec {
  const { monitoring, charts } = spec.addons;
  if (!monitoring?.install) return spec;
  const values = merged(stackValues(spec), monitoring.values) as Chart["values"];
  const name = monitoringRelease;
  const chart = { name, chart: monitoring.chart, version, digest, namespace: name, values };
  return { ...spec, addons: { ...spec.addons, charts: [...charts, chart] } };
}

function stackValues(spec: ClusterSpec) {
  const zones = usableZones(spec);
  const { persistentDisk, volumeSnapshots } = spec.addons;
  const volume = (storage: string) => ({
    volumeClaimTemplate: {
      spec: { storageClassName: "balanced", accessModes: ["ReadWriteOnce"], resources: { requests: { storage } } },
    },
  });
  const hasDisks = persistentDisk || volumeSnapshots;
  const spread = (most: number) => ({
    replicas: Math.min(most, zones),
    podAntiAffinity: "hard",
    podAntiAffinityTopologyKey: "topology.kubernetes.io/zone",
  });
  // A budget for a single pod would block every drain.
  const podDisruptionBudget = { enabled: zones > 1 };
  // The chart's dashboards and rules stay, and our targets replace its own, which listen only on loopback.
  const throughAgents = { service: { enabled: false }, serviceMonitor: { enabled: false } };
  return {
    prometheus: {
      podDisruptionBudget,
      prometheusSpec: {
        ...spread(2),
        // Without a volume, the data shares the boot disk of a node.
        ...(hasDisks ? { retentionSize: "40GB", storageSpec: volume("50Gi") } : { retentionSize: "5GB" }),
        additionalScrapeConfigs: scrapeConfigs(spec),
      },
    },
    alertmanager: {
      podDisruptionBudget,
      alertmanagerSpec: { ...spread(3), ...(hasDisks && { storage: volume("10Gi") }) },
    },
    kubeEtcd: throughAgents,
    kubeControllerManager: throughAgents,
    kubeScheduler: throughAgents,
    kubeProxy: { enabled: false },
    // The chart's alerts for etcd would repeat ours.
    defaultRules: { rules: { etcd: false } },
    additionalPrometheusRulesMap: { quorate: { groups: ruleGroups() } },
    extraManifests: [dashboardManifest()],
  };
}

/** Counts the zones that always have a node without a taint that keeps pods away; 1 at least. */
function usableZones(spec: ClusterSpec): number {
  const zones = desiredPools(spec, "")
    .filter(({ taints = [] }) => taints.every((taint) => taint.endsWith(":PreferNoSchedule")))
    .flatMap(({ nodes }) => Object.keys(nodes).filter((zone) => nodes[zone] !== 0));
  return Math.max(1, new Set(zones).size);
}

/** Returns the ConfigMap that Grafana's sidecar loads. The chart runs it as a template, so `{{` is escaped. */
function dashboardManifest(): string {
  const metadata = { name: "quorate-dashboard", labels: { grafana_dashboard: "1" } };
  const data = { "quorate.json": JSON.stringify(dashboard) };
  return JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata, data }).replaceAll("{{", "{\\u007b");
}

function merged(ours: unknown, theirs: unknown): unknown {
  if (Array.isArray(ours) && Array.isArray(theirs)) return [...ours, ...theirs];
  if (!isMap(ours) || !isMap(theirs)) return theirs;
  const entries = Object.entries(theirs).map(([key, value]) => [key, merged(ours[key], value)]);
  return { ...ours, ...Object.fromEntries(entries) };
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
