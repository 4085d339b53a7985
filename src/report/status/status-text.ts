import { duration } from "../../backup/state.ts";
import { printable } from "../../cluster/printable.ts";
import { endpointPicture } from "../../topology/endpoint/endpoint.ts";
import type { Topology } from "../../topology/topology.ts";
import { admission } from "../../topology/workloads/pools.ts";
import type { ClusterStatus, LockStatus, ReplicaStatus } from "../json/status-document.ts";
import { type Palette, palette } from "../palette.ts";
import { counted } from "../phrase/count-phrase.ts";
import { renderTopology, type TerminalOptions } from "../terminal/topology-picture.ts";
import { wrap } from "../terminal/wrap.ts";
import { agentPhrases } from "./agents.ts";
import { authorityWarning } from "./authority-expiry.ts";
import { isSilent, nextStep } from "./next-step.ts";

const indent = "  ";
const labelWidth = 14;

export interface StatusOptions extends TerminalOptions {
  /** Whether the cluster is in a local cloud. */
  readonly local?: boolean;
}

/** One cluster in full: the verdict first, what to do last. `now` is in milliseconds since the epoch. */
export function renderStatus(
  status: ClusterStatus,
  topology: Topology | undefined,
  now: number,
  options: StatusOptions,
): string {
  const paint = palette(options.color);
  const instances = [...status.replicas, ...status.etcdNodes];
  const health = Object.fromEntries(instances.map((instance) => [instance.name, instance.health]));
  const sections = [
    [verdictLine(status, options), ...detailLines(status)],
    topology === undefined ? [] : [renderTopology(topology, options, health).trimEnd()],
    instanceLines(status, topology, paint),
    factLines(status, now, options),
    nextLines(status, now, options),
  ];
  const blocks = sections.filter((lines) => lines.length > 0).map((lines) => `${lines.join("\n")}\n`);
  return blocks.join("\n");
}

/** Several clusters, one line each with the worst first, and how many are healthy. */
export function renderStatuses(statuses: readonly ClusterStatus[], options: TerminalOptions): string {
  const ranked = ranks.flatMap((rank) => statuses.filter(({ condition }) => condition === rank));
  const healthy = statuses.filter(({ condition }) => condition === "healthy").length;
  const total = `${healthy} of ${counted(statuses.length, "cluster")} ${healthy === 1 ? "is" : "are"} healthy.`;
  return `${ranked.map((status) => verdictLine(status, options)).join("\n")}\n\n${total}\n`;
}

/** The worst first. */
const ranks: readonly ClusterStatus["condition"][] = ["down", "missing", "unknown", "degraded", "healthy"];

function verdictLine({ cluster, condition, summary }: ClusterStatus, { color, width }: TerminalOptions): string {
  const paint = palette(color);
  const [mark, tint] = {
    healthy: ["✓", paint.green] as const,
    degraded: ["!", paint.yellow] as const,
    down: ["✗", paint.red] as const,
    missing: ["✗", paint.red] as const,
    unknown: ["?", paint.red] as const,
  }[condition];
  const lines = wrap(printable(`${cluster}: ${summary}`), width - indent.length);
  return lines.map((line, at) => `${at === 0 ? `${tint(mark)} ` : indent}${paint.bold(line)}`).join("\n");
}

/** What was found beyond the verdict, where there is no cluster to show. */
function detailLines({ problem }: ClusterStatus): readonly string[] {
  const [, ...details] = problem?.message.split("\n") ?? [];
  return details.map((line) => `${indent}${printable(line)}`);
}

function instanceLines(status: ClusterStatus, topology: Topology | undefined, paint: Palette): readonly string[] {
  const { replicas, etcdNodes } = status;
  const instances = [...replicas, ...etcdNodes];
  const balanced = topology !== undefined && endpointPicture(topology).address.on === "loadBalancer";
  const width = Math.max(0, ...instances.map(({ name }) => name.length));
  const tints = { healthy: paint.green, unhealthy: paint.red, unknown: paint.yellow };
  return instances.map((instance) => {
    const health = tints[instance.health](instance.health.padEnd("unhealthy".length));
    const said = etcdNodes.includes(instance)
      ? nodePhrase(instance)
      : reportPhrase(instance, balanced, etcdNodes.length === 0);
    return `${indent}${printable(instance.name).padEnd(width)}  ${health}  ${instance.readError === undefined ? said : `cannot be read: ${printable(instance.readError)}`}`;
  });
}

/** What a replica reports, in a few words. Without a load balancer no traffic ever has to leave it. */
function reportPhrase(
  { role, apiReady, acceptsEndpoint, drained, alarms }: ReplicaStatus,
  balanced: boolean,
  votes: boolean,
): string {
  if (role === null) return "not reporting";
  return [
    ...(votes ? [role === "none" ? "no etcd member" : role] : []),
    `API ${apiReady ? "ready" : "not ready"}`,
    ...(acceptsEndpoint ? [] : ["no route for the load balancer's packets"]),
    ...(drained && balanced ? ["drained"] : []),
    ...(alarms.length > 0 ? [`alarms: ${alarms.join(", ")}`] : []),
  ].join(", ");
}

/** The same of an etcd node, which has nothing but its member. */
function nodePhrase({ role, alarms }: ReplicaStatus): string {
  if (role === null) return "not reporting";
  return [
    role === "none" ? "no etcd member" : role,
    ...(alarms.length > 0 ? [`alarms: ${alarms.join(", ")}`] : []),
  ].join(", ");
}

function factLines(status: ClusterStatus, now: number, { width }: TerminalOptions): readonly string[] {
  const { endpoint, project, region, kubernetesVersions, etcdVersions, pools, addOns, lock, replicas, etcdNodes } =
    status;
  const instances = [...replicas, ...etcdNodes];
  if (replicas.length === 0) return [];
  const emulation = status.emulatedVersion === undefined ? "" : ` emulating ${status.emulatedVersion}`;
  const expiring = authorityWarning(instances);
  const facts: readonly (readonly [label: string, value: string])[] = [
    ["API", endpoint === null ? "no address" : `https://${endpoint.address}:${endpoint.port}`],
    ["Project", `${project}, ${region}`],
    ["Versions", `Kubernetes ${kubernetesVersions.join(" and ")}${emulation}, etcd ${etcdVersions.join(" and ")}`],
    ...(status.unfinishedUpgrade ?? []).map((phrase) => ["Upgrade", phrase] as const),
    ...instances.flatMap(({ name, upgradeWaitsFor: why }) =>
      why === undefined ? [] : [["Upgrade", `${name} waits: ${why}`] as const],
    ),
    ...agentPhrases(status).map((phrase) => ["Agent", phrase] as const),
    ["Certificates", certificatePhrase(instances)],
    ...(expiring === undefined ? [] : [["Warning", expiring] as const]),
    ["Data", dataPhrase(instances)],
    ["Backups", backupPhrase(status)],
    ...pools.map(({ name, nodes, maxNodes, ready }) => {
      const size = maxNodes === undefined ? nodes : `${nodes} to ${maxNodes}`;
      return ["Pool", `${name} ${ready ?? "?"} of ${size} nodes ready`] as const;
    }),
    ...addOns.flatMap(({ name, ready, reason }): (readonly [string, string])[] => {
      if (name !== admission) return [["Add-on", `${name} ${readiness(ready, reason)}`] as const];
      // No file names this add-on, so it is shown only if it is missing, by its effect.
      return ready === false
        ? [["Workers", "new nodes may be unable to join: their permissions are not in place"] as const]
        : [];
    }),
    ["Lock", lock === null ? "free" : lockPhrase(lock, now)],
  ];
  return facts.flatMap(([label, value]) =>
    wrap(printable(value), width - indent.length - labelWidth).map(
      (line, at) => `${indent}${(at === 0 ? label : "").padEnd(labelWidth)}${line}`,
    ),
  );
}

function readiness(ready: boolean | null, reason: string | undefined): string {
  if (reason !== undefined) return `is not ready: ${reason}`;
  if (ready === null) return "is not reported";
  return ready ? "is ready" : "is not ready";
}

function certificatePhrase(replicas: readonly ReplicaStatus[]): string {
  const [first] = replicas
    .flatMap(({ name, certificateDays }) => (certificateDays === null ? [] : [{ name, days: certificateDays }]))
    .sort((a, b) => a.days - b.days);
  if (first === undefined) return "not reported";
  if (first.days < 0) return `expired ${counted(-first.days, "day")} ago on ${first.name}`;
  return `${counted(first.days, "day")} left`;
}

function dataPhrase(replicas: readonly ReplicaStatus[]): string {
  const sizes = replicas.flatMap(({ dataBytes }) => dataBytes ?? []);
  const [fullest] = replicas
    .flatMap(({ name, diskPercent }) => (diskPercent === null ? [] : [{ name, percent: diskPercent }]))
    .sort((a, b) => b.percent - a.percent);
  const parts = [
    ...(sizes.length === 0 ? [] : [`etcd uses ${megabytes(Math.max(...sizes))}`]),
    ...(fullest === undefined ? [] : [`the fullest disk is ${fullest.percent} % full (${fullest.name})`]),
  ];
  return parts.length === 0 ? "not reported" : parts.join("; ");
}

function backupPhrase({ backups }: ClusterStatus): string {
  if (backups === undefined) return "off";
  const { problem, newest, bucket } = backups;
  return problem ?? `the newest is ${duration(newest?.ageSeconds ?? 0)} old, in gs://${bucket}`;
}

function megabytes(bytes: number): string {
  const size = bytes / 1e6;
  return size < 1 ? "less than 1 MB" : `${Math.round(size)} MB`;
}

function lockPhrase(lock: LockStatus, now: number): string {
  const who = [lock.operation, lock.who === "" ? "" : `by ${lock.who}`].filter((part) => part !== "").join(" ");
  const since = lock.since === null ? "" : ` since ${lock.since.slice(0, 16).replace("T", " ")} UTC`;
  const silence = isSilent(lock, now) ? ", not renewed" : "";
  return `${who}${since}${silence}${lock.url === null ? "" : `, ${lock.url}`}`;
}

function nextLines(status: ClusterStatus, now: number, { width, local = false }: StatusOptions): readonly string[] {
  const { says, commands } = nextStep(status, now);
  // `gcloud` reaches no local cloud.
  const reaching = commands.map((command) =>
    local && command.startsWith("gcloud ") ? "quorate local status" : command,
  );
  return [
    ...wrap(printable(says), width),
    ...[...new Set(reaching)].map((command) => `${indent}${printable(command)}`),
  ];
}
