import { type ClusterSpec, instanceSpecs, type ReplicaSpec, voterSpecs } from "../cluster/cluster-spec.ts";
import { metricsPort } from "../cluster/file/monitoring/monitoring.ts";

/**
 * The jobs, each with its path on the metrics port and the instances that have it. The names that begin with `kube-` are those that
 * the usual dashboards expect. `apiserver` is left to the job that scrapes all metrics of the API servers.
 */
const jobs: Readonly<Record<string, readonly [path: string, on: (spec: ClusterSpec) => readonly ReplicaSpec[]]>> = {
  quorate: ["/metrics", (spec) => instanceSpecs(spec).map((each) => each.spec)],
  "quorate-apiserver": ["/metrics/apiserver", (spec) => spec.controlPlane.replicas],
  "kube-etcd": ["/metrics/etcd", voterSpecs],
  "kube-controller-manager": ["/metrics/controller-manager", (spec) => spec.controlPlane.replicas],
  "kube-scheduler": ["/metrics/scheduler", (spec) => spec.controlPlane.replicas],
};

export const jobNames: readonly string[] = Object.keys(jobs);

/** Returns Prometheus' `scrape_configs` for a cluster. Instances are named as in Google's DNS, so a replacement changes nothing. */
export function scrapeConfigs(spec: ClusterSpec) {
  return Object.entries(jobs).map(([job, [path, on]]) => ({
    // Unique, so that one Prometheus can scrape several clusters.
    job_name: `${spec.name}/${job}`,
    metrics_path: path,
    scrape_interval: "30s",
    static_configs: on(spec)
      .toSorted((a, b) => (a.name < b.name ? -1 : 1))
      .map(({ name, zone }) => ({
        targets: [`${name}.${zone}.c.${spec.project}.internal:${metricsPort}`],
        labels: { job, cluster: spec.name, instance: name, zone },
      })),
  }));
}
