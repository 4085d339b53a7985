import { ClusterAccess } from "../../adapters/cluster-access.ts";
import { type ClusterFile, clusterFile, isBad, readClusterFile, specOf } from "../../adapters/cluster-files.ts";
import { placedPlan } from "../../adapters/placed-plan.ts";
import { systemClock } from "../../adapters/system.ts";
import type { ClusterSpec } from "../../cluster/cluster-spec.ts";
import { hasErrors } from "../../cluster/diagnostic.ts";
import { setVersions } from "../../cluster/edit/set-versions.ts";
import { printable } from "../../cluster/printable.ts";
import { fileVersions } from "../../cluster/releases/next-versions.ts";
import type { Plan } from "../../plan/plan.ts";
import { compareSpecs } from "../../propose/compare-specs.ts";
import { propose } from "../../propose/propose.ts";
import { versionChanges } from "../../report/upgrade/upgrade.ts";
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
  const versions = wantedVersions(present, version, options);
  if ("code" in versions) return refuse(file, [{ severity: "error", ...versions }], screen);
  const edit = (text: string, name: string) => setVersions(text, name, versions);
  const edited = edit(file.text, file.file);
  if ("refused" in edited) return refuse(file, edited.refused, screen);
  if (edited.text === file.text) {
    const hint = present.emulatedVersion === undefined ? "" : " To commit its upgrade, add --commit.";
    screen.print(`${path}: nothing to change. It has Kubernetes ${present.kubernetesVersion}.${hint}\n`);
    return 0;
  }
  const changed = clusterFile(file.file, edited.text);
  const live = options.offline ? undefined : await livePlan(file, edited.spec, screen);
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

/** Returns the plan on the stored state and the replicas' reports; undefined, with a note, if they cannot be read. */
async function livePlan(file: ClusterFile, spec: ClusterSpec, screen: Screen): Promise<Plan | undefined> {
  const look = new ClusterLook(file, new ClusterAccess(process.env, process.cwd()), systemClock).look();
  const { status, topology, reports } = await whileWaiting("Asking the cluster what stands in the way", look, screen);
  if (topology !== undefined) return propose({ spec, observed: topology, basis: "state", snapshot: reports ?? null });
  screen.tell(`The cluster was not asked what stands in the way: ${printable(status.summary)}\n`);
  return undefined;
}

function refuse(file: ClusterFile, diagnostics: ClusterFile["diagnostics"], screen: Screen): ExitCode {
  tellDiagnostics(screen, diagnostics, [file]);
  return 1;
}
