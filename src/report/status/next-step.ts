import { commandLine, fileCommand } from "../../cluster/quote.ts";
import type { ClusterStatus, LockStatus, ReplicaStatus } from "../json/status-document.ts";
import { updateAgents } from "./agents.ts";
import { authorityRemedy, authorityWarning } from "./authority-expiry.ts";
import { proposeDefragmentation } from "./fragmentation.ts";

/** What a person does next about a cluster. */
export interface NextStep {
  /** A sentence with its full stop, or with a colon before its command. */
  readonly says: string;
  /** To be copied into a shell, in this order. */
  readonly commands: readonly string[];
}

/** A run that has not renewed its lock for this long has lost it, in milliseconds. */
const leaseMs = 120_000;
/** Replicas renew their certificates 90 days before these end: with less than this, that has failed for weeks. */
const fewDays = 60;
/** In percent. */
const almostFull = 80;

/** The most urgent thing to do. `now` is in milliseconds since the epoch. */
export function nextStep(status: ClusterStatus, now: number): NextStep {
  for (const rule of rules) {
    const step = rule(status, now);
    if (step !== undefined) return step;
  }
  return { says: "To use the cluster:", commands: [`${fileCommand("kubeconfig", status.file)} > kubeconfig`] };
}

/** Whether the run does not renew its lock any more. It has ended then, or its machine sleeps. */
export function isSilent({ renewedAt }: LockStatus, now: number): boolean {
  return renewedAt !== null && now - Date.parse(renewedAt) > leaseMs;
}

/** By urgency. Each answers where there is something to do. */
const rules: readonly ((status: ClusterStatus, now: number) => NextStep | undefined)[] = [
  solveProblem,
  waitForRun,
  overcomeDisaster,
  restoreQuorum,
  growDisk,
  shrinkDatabase,
  finishChange,
  unblockUpgrade,
  mendReplica,
  waitForGoogle,
  resumeBackups,
  continueUpgrade,
  renewCertificates,
  findNodes,
  updateAgents,
  proposeDefragmentation,
  leaveAuthority,
];

function solveProblem({ problem }: ClusterStatus): NextStep | undefined {
  return problem === null ? undefined : { says: `${problem.remedy.replace(/\.$/, "")}.`, commands: [] };
}

function waitForRun({ lock, file }: ClusterStatus, now: number): NextStep | undefined {
  if (lock === null || isSilent(lock, now)) return undefined;
  // Only Quorate's own runs say that they live.
  return lock.renewedAt === null
    ? {
        says: "Terraform's state is locked. To see the holder or release the lock:",
        commands: [fileCommand("unlock", file)],
      }
    : { says: "A run is in progress. To watch it:", commands: [fileCommand("status", file, "--watch")] };
}

function overcomeDisaster({ disaster, file }: ClusterStatus): NextStep | undefined {
  if (disaster === undefined) return undefined;
  const steps = {
    restoring: ["A restore was interrupted. To finish it:", "apply"],
    "quorum-lost": ["Too few etcd members are left for a quorum. To start again from the newest data:", "recover"],
    "data-lost": ["All of etcd's data disks are gone. To start again from the newest backup:", "restore"],
  } as const;
  const [says, command] = steps[disaster];
  return { says, commands: [fileCommand(command, file)] };
}

function restoreQuorum({ condition, replicas, etcdNodes, project }: ClusterStatus): NextStep | undefined {
  if (condition !== "down") return undefined;
  // Without a quorum of etcd no replica is healthy, whatever it does.
  const names = [...etcdNodes, ...replicas].map(({ name }) => name).join(" ");
  return {
    says: "Start the instances that are stopped, and reset those that run but do not report, until a majority is healthy. The data is safe as long as the disks exist. If a majority is beyond repair, use `quorate recover`.",
    commands: [
      commandLine("gcloud", "compute", "instances", "list", `--filter=name=(${names})`, `--project=${project}`),
    ],
  };
}

function growDisk(status: ClusterStatus): NextStep | undefined {
  const full = instancesOf(status).filter(({ diskPercent }) => (diskPercent ?? 0) >= almostFull);
  if (full.length === 0) return undefined;
  return {
    says: `etcd is low on disk space on ${namesOf(full)}. Raise spec.etcd.disk.sizeGb in the file, then apply it:`,
    commands: [fileCommand("apply", status.file)],
  };
}

function shrinkDatabase(status: ClusterStatus): NextStep | undefined {
  const full = instancesOf(status).filter(({ alarms }) => alarms.includes("NOSPACE"));
  if (full.length === 0) return undefined;
  return {
    says: `etcd's database has reached its quota on ${namesOf(full)}. A larger disk does not help. To free space and disarm the alarm:`,
    commands: [fileCommand("defragment", status.file)],
  };
}

function finishChange({ file, lock, orphans }: ClusterStatus): NextStep | undefined {
  if (lock !== null)
    return { says: `A run was interrupted (${lock.operation}). To finish it, run its command again.`, commands: [] };
  if (orphans.length === 0) return undefined;
  return { says: "A change was interrupted. To finish it:", commands: [fileCommand("apply", file)] };
}

function unblockUpgrade(status: ClusterStatus): NextStep | undefined {
  const waiting = instancesOf(status).filter(({ upgradeWaitsFor }) => upgradeWaitsFor !== undefined);
  if (waiting.length === 0) return undefined;
  return {
    says: `An upgrade is not finished on ${namesOf(waiting)}. Remove the cause, or set the version in the file back. Then:`,
    commands: [fileCommand("apply", status.file)],
  };
}

function continueUpgrade({ unfinishedUpgrade, file }: ClusterStatus): NextStep | undefined {
  if (unfinishedUpgrade === undefined) return undefined;
  return { says: "An upgrade is not finished. To continue it:", commands: [fileCommand("apply", file)] };
}

function mendReplica(status: ClusterStatus): NextStep | undefined {
  const unhealthy = instancesOf(status).find(
    ({ health, readError }) => health !== "healthy" && readError === undefined,
  );
  if (unhealthy === undefined) return undefined;
  return {
    says: `Check the serial console of ${unhealthy.name}. If it stays unhealthy, replace it:`,
    commands: [consoleCommand(unhealthy, status), fileCommand("replace", status.file, unhealthy.name)],
  };
}

function waitForGoogle(status: ClusterStatus): NextStep | undefined {
  const unread = instancesOf(status).filter(({ readError }) => readError !== undefined);
  if (unread.length === 0) return undefined;
  return {
    says: `Google's API gives no report of ${namesOf(unread)}, which may still be running. See https://status.cloud.google.com. To watch the cluster:`,
    commands: [fileCommand("status", status.file, "--watch")],
  };
}

function resumeBackups({ backups, file }: ClusterStatus): NextStep | undefined {
  if (!backups?.problem) return undefined;
  return {
    says: "A first backup takes a few minutes. If backups stay overdue, check the bucket, then apply to grant access to it:",
    commands: [fileCommand("doctor", file), fileCommand("apply", file)],
  };
}

function renewCertificates(status: ClusterStatus): NextStep | undefined {
  const late = instancesOf(status).filter(
    ({ certificateDays }) => certificateDays !== null && certificateDays < fewDays,
  );
  if (late.length === 0) return undefined;
  return {
    says: `Certificates are not being renewed on ${namesOf(late)}. To see why:`,
    commands: late.map((replica) => consoleCommand(replica, status)),
  };
}

function findNodes({ pools, file }: ClusterStatus): NextStep | undefined {
  const short = pools.filter(({ nodes, ready }) => ready !== null && ready < nodes).map(({ name }) => name);
  if (short.length === 0) return undefined;
  return {
    says: `Not all nodes of ${short.join(", ")} are ready. To see which:`,
    commands: [`${fileCommand("kubeconfig", file)} > kubeconfig`, "kubectl --kubeconfig=kubeconfig get nodes"],
  };
}

function leaveAuthority(status: ClusterStatus): NextStep | undefined {
  return authorityWarning(instancesOf(status)) === undefined
    ? undefined
    : { says: `${authorityRemedy}.`, commands: [] };
}

function instancesOf({ replicas, etcdNodes }: ClusterStatus): readonly ReplicaStatus[] {
  return [...replicas, ...etcdNodes];
}

function consoleCommand({ name, zone }: ReplicaStatus, { project }: ClusterStatus): string {
  const words = [
    "gcloud",
    "compute",
    "instances",
    "get-serial-port-output",
    name,
    `--zone=${zone}`,
    `--project=${project}`,
  ];
  return `${commandLine(...words)} | grep quorate:`;
}

function namesOf(replicas: readonly ReplicaStatus[]): string {
  return replicas.map(({ name }) => name).join(", ");
}
