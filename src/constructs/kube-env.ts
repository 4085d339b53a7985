import { isArm } from "../cluster/file/machine-series.ts";
import type { Pool } from "../topology/topology.ts";
import { nameInFile } from "../topology/workloads/pools.ts";

/** YAML by which the autoscaler knows whether a pod would fit a node of this pool, while there is none to look at. */
export function kubeEnv(pool: Pool): string {
  const { labels = [], taints = [] } = pool;
  const variables = {
    os: "linux",
    // For what the system takes of memory and disk. It refuses `debian`.
    os_distribution: "ubuntu",
    arch: isArm(pool.machineType) ? "arm64" : "amd64",
    node_labels: [`quorate.dev/pool=${nameInFile(pool)}`, ...labels].join(),
    // It keeps one taint of each key, which must not be a mere wish, and refuses a taint without `=`.
    node_taints: taints
      .filter((taint) => !taint.endsWith(":PreferNoSchedule"))
      .map((taint) => (taint.includes("=") ? taint : taint.replace(":", "=:")))
      .join(),
    // Without it, it would not subtract the kubelet's thresholds of eviction either.
    kube_reserved: "cpu=0,memory=0",
  };
  const pairs = Object.entries(variables).map(([name, value]) => `${name}=${value}`);
  return `AUTOSCALER_ENV_VARS: ${JSON.stringify(pairs.join(";"))}\n`;
}
