import { backupState, backupsOf } from "../../backup/state.ts";
import type { Diagnostic } from "../../cluster/diagnostic.ts";
import { minorOf } from "../../cluster/releases/releases.ts";
import { refusal } from "../../plan/refusal.ts";
import type { ChangePlan } from "../../plan/step.ts";
import { allInstances } from "../../topology/fleet.ts";
import { sorted } from "../../topology/sorted.ts";
import type { StatusReport } from "../../topology/status-report.ts";
import type { Topology } from "../../topology/topology.ts";
import {
  announcedVersions,
  controlPlaneVersion,
  effectiveVersion,
  isUpgrade,
} from "../../topology/upgrade/versions.ts";
import type { Snapshot } from "../watch.ts";
import { versionLag } from "./checks.ts";

/** For the new programs and images beside the old ones, and the kubelet's threshold of eviction. */
const neededMiB = 3072;

/** What a rule sees of a plan that changes versions. */
interface Upgrade {
  readonly from: Topology;
  readonly to: Topology;
  readonly reports: readonly StatusReport[];
  /** Whether an instance moves to a newer control plane or etcd. */
  readonly goesForward: boolean;
}

const rules: readonly ((upgrade: Upgrade) => readonly Diagnostic[])[] = [
  pastRollback,
  withoutBackup,
  withoutRoom,
  emulatedAlpha,
  removedApis,
  closedWebhooks,
  blockingBudgets,
];

/** Returns what the live cluster reports against a plan's changes of version, and the instances that lag behind an earlier one. */
export function upgradeObstacles({ steps }: ChangePlan, from: Topology, snapshot: Snapshot): Diagnostic[] {
  const to = steps.at(-1)?.after ?? from;
  const reports = [...snapshot.values()];
  if (!steps.some(({ gates }) => gates.some(({ check }) => check === "versions-run"))) return lagging(from, reports);
  const goesForward = allInstances(to).some((is) =>
    isUpgrade(allInstances(from).find(({ name }) => name === is.name) ?? is, is),
  );
  return [...rules.flatMap((rule) => rule({ from, to, reports, goesForward })), ...lagging(from, reports)];
}

function lagging(topology: Topology, reports: readonly StatusReport[]): Diagnostic[] {
  const remedy = "The instance keeps trying. If the cause cannot be removed, revert the change of version";
  return reports.flatMap((report) => {
    const lag = report.upgradeWaitsFor ? versionLag(report, announcedVersions(topology, report.name)) : undefined;
    return lag === undefined
      ? []
      : [{ severity: "warning", code: "Q186", message: `An upgrade is not finished: ${lag}`, remedy }];
  });
}

/** While one API server has never run the new minor, all data is readable by the old one. Only reports show that. */
function pastRollback({
  from,
  to: {
    replicas: [wanted],
  },
  reports,
}: Upgrade): Diagnostic[] {
  const hasMovedOn = from.replicas.every(
    (replica) =>
      wanted !== undefined &&
      minorOf(effectiveVersion(replica)) > minorOf(effectiveVersion(wanted)) &&
      reports.some(
        ({ name, versions }) => name === replica.name && versions?.controlPlane === controlPlaneVersion(replica),
      ),
  );
  const [running] = from.replicas.map(controlPlaneVersion);
  if (!hasMovedOn || running === undefined) return [];
  const remedy = `Set kubernetesVersion to ${running} without emulatedVersion, which finishes the upgrade. Or restore a backup from before it with \`quorate restore\``;
  return [
    refusal("Q051", `Kubernetes cannot go back: every API server runs ${running} without emulation`, remedy, [
      "spec",
      "kubernetesVersion",
    ]).refused,
  ];
}

function withoutBackup({ from, to, reports, goesForward }: Upgrade): Diagnostic[] {
  const problem = backupState(from, reports)?.problem;
  // A plan that changes the bucket may cure it: its gates wait for a backup.
  if (!goesForward || !problem || backupsOf(to)?.bucket !== backupsOf(from)?.bucket) return [];
  const remedy = "Run `quorate doctor` to check the bucket, and plan again when `quorate status` shows a new backup";
  return [refusal("Q185", `An upgrade needs a recent backup, but ${problem}`, remedy).refused];
}

function withoutRoom({ reports, goesForward }: Upgrade): Diagnostic[] {
  return reports.flatMap(({ name, bootDiskFreeMiB: free }) => {
    if (!goesForward || (free ?? neededMiB) >= neededMiB) return [];
    const message = `The boot disk of ${name} has ${free} MiB free, and an upgrade needs ${neededMiB}`;
    return [
      refusal(
        "Q185",
        message,
        `Free space on it, or give it a new disk with \`quorate replace FILE ${name}\` before the upgrade`,
      ).refused,
    ];
  });
}

/** An emulating API server starts with alpha features, but does not emulate them: what they store may not survive a rollback. */
function emulatedAlpha({ to, reports, goesForward }: Upgrade): Diagnostic[] {
  const features = sorted(reports.flatMap(({ obstacles }) => obstacles?.alpha ?? []));
  if (!goesForward || to.replicas[0]?.emulatedVersion === undefined || features.length === 0) return [];
  const message = `Alpha features cannot be emulated, so there would be no safe way back: ${features.join(", ")}`;
  const remedy = "Turn them off in a change of its own, or upgrade without emulatedVersion";
  return [refusal("Q185", message, remedy, ["spec", "emulatedVersion"]).refused];
}

function removedApis({ to, reports, goesForward }: Upgrade): Diagnostic[] {
  const version = to.replicas[0]?.kubernetesVersion ?? "";
  const requested = reports.flatMap(({ obstacles }) => obstacles?.apis ?? []);
  const removed = requested.filter(([release]) => goesForward && minorOf(release) <= minorOf(version));
  return warning(
    removed.map(([, api]) => api),
    `Clients have requested APIs that Kubernetes ${version} does not serve`,
    "Move them to current API versions first. The audit log marks their requests with k8s.io/removed-release. A request counts until its API server restarts",
  );
}

function closedWebhooks({ from, to, reports, goesForward }: Upgrade): Diagnostic[] {
  const changes = from.replicas.some(
    ({ kubernetesVersion }) => kubernetesVersion !== to.replicas[0]?.kubernetesVersion,
  );
  return warning(
    goesForward && changes ? reports.flatMap(({ obstacles }) => obstacles?.webhooks ?? []) : [],
    "Admission webhooks reject requests while they fail",
    "Check that each supports the new version and runs on at least two nodes, or set its failurePolicy to Ignore for the upgrade",
  );
}

function blockingBudgets({ from, to, reports }: Upgrade): Diagnostic[] {
  const drains = from.pools?.some(({ name }) => !to.pools?.some((pool) => pool.name === name));
  return warning(
    drains ? reports.flatMap(({ obstacles }) => obstacles?.budgets ?? []) : [],
    "PodDisruptionBudgets allow no eviction, so the replacement of the pools would wait",
    "Add pods to their workloads, or relax the budgets",
  );
}

function warning(names: readonly string[], what: string, remedy: string): Diagnostic[] {
  return names.length === 0
    ? []
    : [{ severity: "warning", code: "Q184", message: `${what}: ${sorted(names).join(", ")}`, remedy }];
}
