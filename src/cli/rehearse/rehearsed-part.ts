import { parse, stringify } from "yaml";
import { type ClusterFile, clusterFile, isBad, specOf } from "../../adapters/cluster-files.ts";
import type { ClusterSpec } from "../../cluster/cluster-spec.ts";
import { isNetworkChart } from "../../cluster/file/charts/charts.ts";
import { diagnose } from "../../cluster/problem.ts";
import type { FileVersions } from "../../cluster/releases/next-versions.ts";
import type { Violation } from "../../cluster/violation.ts";
import type { Path } from "../../cluster/yaml/source.ts";
import { desiredPools, sizeOf } from "../../topology/workloads/pools.ts";
import type { Fault } from "./rehearsal-fault.ts";
import { labReleases, rehearsedVersions } from "./rehearsed-versions.ts";

interface Asked {
  readonly workloads?: boolean;
  readonly fault?: Fault;
  /** The versions to run in place of the file's. Absent: the lab's usual ones. */
  readonly versions?: FileVersions | undefined;
}

/** All of them run on one machine. */
const mostNodes = 12;
/** Keys of `spec.addons`. The others need Google or the internet. */
const runnable = ["network", "metricsServer"];

/**
 * A file without what cannot run on this machine. Its diagnostics say what that is (Q136), and why workloads cannot run on the
 * rest (Q135), at places in the file as it was written.
 */
export function rehearsedPart(file: ClusterFile, asked: Asked): ClusterFile {
  if (isBad(file)) return file;
  const { text, leftOut } = reduced(file, asked);
  const spec = specOf(clusterFile(file.file, text));
  const found = [...leftOut, ...(asked.workloads ? obstacles(spec, asked) : [])];
  const placed = found.map(({ path, problem }) => diagnose(problem, file.source.positionOf(["spec", ...path])));
  return { ...file, text, spec, diagnostics: [...file.diagnostics, ...placed] };
}

function reduced(file: ClusterFile, { workloads, versions = rehearsedVersions(specOf(file), specOf(file))[0] }: Asked) {
  const { addons, workers, kubernetesVersion, etcd } = specOf(file);
  const written = parse(file.text);
  const { spec } = written;
  const leftOut: Violation[] = [];
  const say = (path: Path, message: string, remedy = "Try this part on a test cluster") =>
    leftOut.push({ path, problem: { code: "Q136", message, remedy } });
  for (const [key, value] of Object.entries(addons)) {
    if (runnable.includes(key) || !value || (Array.isArray(value) && value.length === 0)) continue;
    delete spec.addons[key];
    say(["addons", key], `addons.${key} is left out: a rehearsal reaches neither Google nor the internet`);
  }
  if (spec.mirrors !== undefined) {
    delete spec.mirrors;
    say(["mirrors"], "The mirrors are left out: a rehearsal has its own programs and images");
  }
  if (addons.network === "none" && addons.charts.some(isNetworkChart)) {
    spec.addons.network = "flannel";
    say(["addons"], "Flannel is used instead of the CNI chart");
  }
  if (!workloads && workers.length > 0) {
    delete spec.workers;
    say(["workers"], "The pools are left out", "Add --workloads");
  }
  for (const [index, { autoscale, serviceAccount, ...pool }] of (spec.workers ?? []).entries()) {
    spec.workers[index] = pool;
    if (serviceAccount !== undefined)
      say(["workers", index, "serviceAccount"], `The service account of pool ${pool.name} is left out`);
    if (autoscale === undefined) continue;
    pool.size = Math.min(autoscale.max, Math.max(autoscale.min, pool.zones.length, 2));
    say(["workers", index, "autoscale"], `The autoscaler is left out: pool ${pool.name} has the size ${pool.size}`);
  }
  Object.assign(spec, { kubernetesVersion: versions.kubernetesVersion, emulatedVersion: versions.emulatedVersion });
  if (kubernetesVersion !== versions.kubernetesVersion)
    say(["kubernetesVersion"], `Kubernetes ${spec.kubernetesVersion} is used instead of ${kubernetesVersion}`);
  if (etcd.version !== versions.etcdVersion) {
    spec.etcd = { ...spec.etcd, version: versions.etcdVersion };
    say(["etcd", "version"], `etcd ${versions.etcdVersion ?? labReleases.etcd[0]} is used instead of ${etcd.version}`);
  }
  return { text: stringify(written, { aliasDuplicateObjects: false }), leftOut };
}

function obstacles(spec: ClusterSpec, { fault }: Asked): Violation[] {
  const pools = desiredPools(spec, "");
  const open = pools.filter(({ taints = [] }) => taints.every((taint) => taint.endsWith(":PreferNoSchedule")));
  const zones = open.flatMap(({ nodes }) =>
    Object.entries(nodes).flatMap(([zone, count]) => Array<string>(count).fill(zone)),
  );
  const all = pools.reduce((sum, pool) => sum + sizeOf(pool), 0);
  const found: Violation[] = [];
  const refuse = (path: Path, message: string, remedy: string) =>
    found.push({ path, problem: { code: "Q135", message, remedy } });
  if (spec.addons.network === "none")
    refuse(
      ["addons", "network"],
      "Workloads need a pod network",
      "Write addons.network: flannel, or leave out --workloads",
    );
  if (zones.length < 2)
    refuse(
      ["workers"],
      "Workloads need two nodes without taints, because the rehearsal kills one",
      "Add such nodes to spec.workers, or leave out --workloads",
    );
  else if (fault === "lose-zone" && zones.some((lost) => zones.filter((zone) => zone !== lost).length < 2))
    refuse(
      ["workers"],
      "Workloads need two nodes without taints after the loss of any zone",
      "Spread three nodes over three zones, or choose another fault",
    );
  if (all > mostNodes)
    refuse(
      ["workers"],
      `The pools have ${all} nodes, and a rehearsal runs at most ${mostNodes}`,
      "Rehearse a copy of the file with smaller pools",
    );
  return found;
}
