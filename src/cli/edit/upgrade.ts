import { ClusterAccess } from "../../adapters/cluster-access.ts";
import { type ClusterFile, clusterFile, isBad, readClusterFile, specOf } from "../../adapters/cluster-files.ts";
import { placedPlan } from "../../adapters/placed-plan.ts";
import { systemClock } from "../../adapters/system.ts";
import { hasErrors } from "../../cluster/diagnostic.ts";
import { setVersions } from "../../cluster/edit/set-versions.ts";
import { printable } from "../../cluster/printable.ts";
import { fileVersions } from "../../cluster/releases/next-versions.ts";
import { compareVersions } from "../../cluster/releases/releases.ts";
import type { Snapshot } from "../../probe/watch.ts";
import { compareSpecs } from "../../propose/compare-specs.ts";
import { propose } from "../../propose/propose.ts";
import { versionChanges } from "../../report/upgrade/upgrade.ts";
import type { Topology } from "../../topology/topology.ts";
import { kubeletVersion } from "../../topology/upgrade/versions.ts";
import type { ExitCode } from "../exit.ts";
import { type Screen, tellDiagnostics } from "../screen.ts";
import { ClusterLook } from "../status/cluster-look.ts";
import { whileWaiting } from "../terminal/while-waiting.ts";
import { editFile, tellNext } from "./edit-file.ts";
import { wantedVersions } from "./wanted-versions.ts";

export interface UpgradeOptions {
  /** The version is etcd's. */
  readonly etcd: boolean;
  /** Leave the file without emulatedVersion. */
  readonly commit: boolean;
  readonly offline: boolean;
  readonly dryRun: boolean;
}

/** `quorate upgrade`: says what stands in the way of another version, and writes it into the file unless that is an error. */
export async function upgrade(
  path: string,
  version: string | undefined,
  options: UpgradeOptions,
  screen: Screen,
): Promise<ExitCode> {
  const file = await readClusterFile(path);
  if (isBad(file)) return refuse(file, file.diagnostics, screen);
  const present = fileVersions(specOf(file));
  const asked = wantedVersions(present, version, options);
  const cluster = options.offline || "code" in asked ? undefined : await liveCluster(file, screen);
  const versions = cluster ? wantedVersions(present, version, options, oldestKubelet(cluster.observed)) : asked;
  if ("code" in versions) return refuse(file, [{ severity: "error", ...versions }], screen);
  const edit = (text: string, name: string) => setVersions(text, name, versions);
  const edited = edit(file.text, file.file);
  if ("refused" in edited) return refuse(file, edited.refused, screen);
  if (edited.text === file.text) {
    const hint = present.emulatedVersion === undefined ? "" : " To commit its upgrade, add --commit.";
    screen.print(
      `${path}: nothing to ${options.commit ? "commit" : "change"}. It has Kubernetes ${present.kubernetesVersion}.${hint}\n`,
    );
    return 0;
  }
  const changed = clusterFile(file.file, edited.text);
  const live = cluster && propose({ ...cluster, spec: edited.spec, basis: "state" });
  const plan = placedPlan(changed, live ?? compareSpecs(specOf(file), edited.spec));
  const found = plan.diagnostics.filter(({ severity, code }) => severity === "error" || /^Q18[46]$/.test(code));
  tellDiagnostics(screen, found, [changed]);
  if (hasErrors(found)) {
    screen.tell(`${path} was not changed.\n`);
    return 1;
  }
  if ((await editFile(path, edit, options.dryRun, screen)) === undefined) return 1;
  for (const { stake } of plan.from && plan.to ? versionChanges(plan.from, plan.to) : [])
    screen.print(`${path}: ${stake.text}.\n`);
  if (live !== undefined && found.length === 0) screen.print("The cluster reports nothing that stands in the way.\n");
  tellNext(path, options.dryRun, screen);
  return 0;
}

/** Returns the stored state and the replicas' reports; undefined, with a note, if they cannot be read. */
async function liveCluster(
  file: ClusterFile,
  screen: Screen,
): Promise<{ observed: Topology; snapshot: Snapshot | null } | undefined> {
  const look = new ClusterLook(file, new ClusterAccess(process.env, process.cwd()), systemClock).look();
  const { status, topology, reports } = await whileWaiting("Asking the cluster what stands in the way", look, screen);
  if (topology !== undefined) return { observed: topology, snapshot: reports ?? null };
  screen.tell(`The cluster was not asked what stands in the way: ${printable(status.summary)}\n`);
  return undefined;
}

function oldestKubelet({ replicas }: Topology): string | undefined {
  return replicas.map(kubeletVersion).toSorted(compareVersions)[0];
}

function refuse(file: ClusterFile, diagnostics: ClusterFile["diagnostics"], screen: Screen): ExitCode {
  tellDiagnostics(screen, diagnostics, [file]);
  return 1;
}
