import { backupState } from "../../backup/state.ts";
import type { ClusterSpec } from "../../cluster/cluster-spec.ts";
import { quorum } from "../../cluster/quorum.ts";
import type { UserError } from "../../cluster/user-error.ts";
import type { Health } from "../../plan/health.ts";
import { instanceNames, instancesOf } from "../../topology/fleet.ts";
import type { StatusReport } from "../../topology/status-report.ts";
import type { Instance, Topology } from "../../topology/topology.ts";
import { addOnNames, isAddOnReady, waitsForGrant } from "../../topology/workloads/add-ons.ts";
import { chartStates } from "../../topology/workloads/charts.ts";
import { groupsOf, readyNodes, sizeOf } from "../../topology/workloads/pools.ts";
import type { ClusterStatus, LockStatus, ReplicaStatus } from "../json/status-document.ts";
import { unfinishedUpgrade } from "../upgrade/unfinished.ts";
import { orphanPhrases } from "../zone-column.ts";
import { agentStatus, otherAgents } from "./agents.ts";
import { conditionPhrase } from "./condition-phrase.ts";

/** A cluster, as its file names it. */
export interface Subject {
  readonly file: string;
  readonly spec: Pick<ClusterSpec, "name" | "project" | "region"> & Partial<Pick<ClusterSpec, "etcd">>;
}

/** What was seen of a cluster that exists. */
export interface Seen {
  readonly topology: Topology;
  readonly health: NonNullable<Health>;
  /** Fresh reports, by replica. */
  readonly reports: ReadonlyMap<string, StatusReport>;
  /** Why reports could not be read, by replica. */
  readonly unreadable?: ReadonlyMap<string, Error>;
  readonly endpoint: { readonly address: string; readonly port: number } | undefined;
  readonly lock: LockStatus | null;
  /** The hash of this release's agent. */
  readonly agent?: string | undefined;
}

/** Codes of errors that say for certain that there is no cluster that could be used. */
const missing: readonly (string | undefined)[] = ["no-state", "half-created", "unusable-state"];

/** How a cluster is that was seen. */
export function clusterStatus(subject: Subject, seen: Seen): ClusterStatus {
  const { topology, health, reports, endpoint, lock } = seen;
  const { replicas, etcdNodes = [] } = topology;
  const leader = [...reports.values()].find(({ role }) => role === "leader");
  const voters = [...(leader?.voters ?? topology.members)];
  const isHealthy = (name: string) => health[name] === "healthy";
  const spare = voters.filter(isHealthy).length - quorum(voters.length);
  const serving = replicas.filter(({ name }) => isHealthy(name)).length;
  const well = [...instanceNames(topology), ...voters].every(isHealthy);
  const backups = backupState(topology, [...reports.values()]);
  const [emulatedVersion] = replicas.flatMap((replica) => replica.emulatedVersion ?? []);
  const unfinished = unfinishedUpgrade(topology, subject.spec.etcd?.version);
  return complete(subject, {
    condition: well && !backups?.problem ? "healthy" : serving > 0 ? "degraded" : "down",
    // One replica at least has to serve; where all of them vote, a quorum has more.
    mayFail: Math.max(0, Math.min(spare, serving - 1)),
    endpoint: endpoint === undefined ? null : { address: endpoint.address, port: endpoint.port },
    kubernetesVersions: distinct(replicas.map(({ kubernetesVersion }) => kubernetesVersion)),
    ...(emulatedVersion !== undefined && { emulatedVersion }),
    ...(unfinished.length > 0 && { unfinishedUpgrade: unfinished }),
    etcdVersions: distinct(instancesOf(topology).flatMap(({ instance }) => instance.etcdVersion ?? [])),
    voters,
    replicas: replicas.map((replica) => instanceStatus(replica, seen)),
    etcdNodes: etcdNodes.map((node) => instanceStatus(node, seen)),
    pools: (topology.pools ?? []).map((pool) => ({
      name: pool.name,
      nodes: sizeOf(pool),
      ...(pool.maxNodes && { maxNodes: sizeOf({ nodes: pool.maxNodes }) }),
      ready: readyNodes(groupsOf(pool), [...reports.values()]),
      ...otherAgents(groupsOf(pool), [...reports.values()]),
    })),
    addOns: [
      ...distinct(replicas.flatMap(addOnNames)).map((name) => ({
        name,
        ready: isAddOnReady(name, [...reports.values()]),
        ...(waitsForGrant(name, [...reports.values()]) && {
          ready: false,
          reason: "disabled until it has its IAM permissions; `quorate doctor` prints the commands",
        }),
      })),
      ...chartStates(replicas, [...reports.values()]).map((state) => ({ ...state, name: `chart/${state.name}` })),
    ],
    ...(backups && { backups }),
    orphans: [...orphanPhrases(topology)],
    lock,
  });
}

/** How a cluster is of which nothing could be seen, and why. */
export function unseenStatus(subject: Subject, { code, message, details = [], remedy }: UserError): ClusterStatus {
  const text = [message, ...details].join("\n");
  return complete(subject, {
    condition: missing.includes(code) ? "missing" : "unknown",
    problem: { code: code ?? null, message: text, remedy },
  });
}

function complete(
  { file, spec }: Subject,
  known: Pick<ClusterStatus, "condition"> & Partial<ClusterStatus>,
): ClusterStatus {
  const status = {
    file,
    cluster: spec.name,
    project: spec.project,
    region: spec.region,
    summary: "",
    mayFail: 0,
    endpoint: null,
    kubernetesVersions: [],
    etcdVersions: [],
    voters: [],
    replicas: [],
    etcdNodes: [],
    pools: [],
    addOns: [],
    orphans: [],
    lock: null,
    problem: null,
    ...known,
  };
  return { ...status, summary: conditionPhrase(status) };
}

function instanceStatus({ name, zone }: Instance, { health, reports, unreadable, agent }: Seen): ReplicaStatus {
  const report = reports.get(name);
  const error = unreadable?.get(name);
  return {
    name,
    zone,
    health: health[name] ?? "unknown",
    ...(error && { readError: error.message }),
    role: report?.role ?? null,
    apiReady: report?.apiReady ?? null,
    acceptsEndpoint: report?.acceptsEndpoint ?? null,
    drained: report?.drained ?? null,
    alarms: [...(report?.alarms ?? [])],
    certificateDays: report?.certificateDays ?? null,
    ...(typeof report?.caDays === "number" && { caDays: report.caDays }),
    diskPercent: report?.diskPercent ?? null,
    dataBytes: report?.dataBytes ?? null,
    ...(typeof report?.usedBytes === "number" && { usedBytes: report.usedBytes }),
    ...(typeof report?.quotaBytes === "number" && { quotaBytes: report.quotaBytes }),
    ...(report?.upgradeWaitsFor && { upgradeWaitsFor: report.upgradeWaitsFor }),
    ...(report && agent !== undefined && { agent: agentStatus(report, agent) }),
  };
}

function distinct(values: readonly string[]): string[] {
  return [...new Set(values)].sort();
}
