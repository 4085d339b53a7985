import { clip, printable } from "../cluster/printable.ts";
import type { Gate } from "../plan/gate.ts";
import { lagOf } from "../probe/checks/agent-current.ts";
import { defragmentationFailed } from "../probe/checks/upkeep/defragmented.ts";
import { judge, watched } from "../probe/gate.ts";
import { nodesLeft } from "../probe/nodes-left.ts";
import type { Snapshot, Watch } from "../probe/watch.ts";
import type { ApplyEvent } from "../report/apply-event.ts";
import { announcedAgents } from "../topology/agent.ts";
import { allInstances, enrolled, serving } from "../topology/fleet.ts";
import { gceName, groupName } from "../topology/names.ts";
import { hasInternalAddress } from "../topology/settings.ts";
import type { Topology } from "../topology/topology.ts";
import { addOnNames } from "../topology/workloads/add-ons.ts";
import { scaledPools } from "../topology/workloads/autoscaling.ts";
import { chartNames } from "../topology/workloads/charts.ts";
import { sizesOfGroups } from "../topology/workloads/pools.ts";
import type { Clock, Cloud, GroupError } from "./ports.ts";
import { RunError } from "./run-error.ts";

const firstPauseMs = 250;
const longestPauseMs = 10_000;
/** The local cloud is read several times a second, which would flood the log with the same reason. */
const repeatMs = 5_000;
const groupErrorsEveryMs = 30_000;
const consoleLines = 20;
/** Characters. */
const longestLine = 400;

const defragmentAgain =
  "Check that the data disk has room for a second copy of the database, and run the command again. To give up, `quorate apply` sends traffic to all replicas again";

/** Where there is more to say than to look at the replica. */
const remedies: Partial<Record<Gate["check"], string>> = {
  "versions-run":
    "The instance keeps trying, and no other one was changed meanwhile. Remove the cause and apply again, or revert the change of version and apply that",
  "backup-recent": "`quorate doctor` checks the bucket. Then run the same command again",
  defragmented: defragmentAgain,
  "nodes-drained":
    "`kubectl get poddisruptionbudgets --all-namespaces` shows what allows no eviction. Then run the same command again: it continues from this step",
  "balancers-gone":
    "`kubectl describe service` shows the cause. Then run the same command again, or add --keep-balancers to delete the cluster anyway",
};

export interface GateWait {
  /** The gates of one moment: before a step, or after it. */
  readonly gates: readonly Gate[];
  readonly topology: Topology;
  readonly watch: Watch;
  readonly cloud: Cloud;
  readonly clock: Clock;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  readonly emit: (event: ApplyEvent) => void;
}

/**
 * Waits until each of the gates has held, one after the other. What was seen when one held is what the next is judged by
 * first. Throws a RunError with the subject's last serial-console lines where one does not hold within the time-out, or when
 * the signal is aborted. The time-out restarts whenever a gate has fewer nodes left than ever before.
 */
export async function waitGates(wait: GateWait): Promise<void> {
  let seen: Snapshot | undefined;
  for (const gate of wait.gates) seen = await waitGate(gate, wait, seen);
}

async function waitGate(gate: Gate, wait: GateWait, seen: Snapshot | undefined): Promise<Snapshot> {
  const { gates, topology, watch, clock, timeoutMs, signal, emit } = wait;
  const { check, subject } = gate;
  const replicas = watched(topology, gates);
  const scale = await watch.timeScale();
  const start = clock.now();
  let progressAt = start;
  let fewestLeft: number | undefined;
  let askedAt = start;
  let cause: GroupError | undefined;
  let shown: { readonly reason: string; readonly waitedMs: number } | undefined;
  let snapshot = seen ?? (await watch.look(replicas));
  if (signal.aborted) throw interrupted();
  for (let pause = firstPauseMs; ; pause = Math.min(longestPauseMs, pause * 2)) {
    const waitedMs = clock.now() - start;
    const { members, settings } = topology;
    const names = { extraSans: settings.endpoint.extraSans, internalAddress: hasInternalAddress(settings) };
    const servers = enrolled(topology, serving(topology));
    const etcdServers = new Map(topology.replicas.map((each) => [each.name, each.etcdServers ?? []]));
    const apiServers = new Map(topology.replicas.map((each) => [each.name, each.apiServer]));
    const addOns = new Map(topology.replicas.map((each) => [each.name, addOnNames(each)]));
    const groups = new Map((topology.pools ?? []).flatMap(sizesOfGroups));
    const kept = {
      agents: announcedAgents(topology),
      apiServers,
      addOns,
      charts: chartNames(topology.replicas),
      scaledPools: scaledPools(topology),
    };
    const view = { members, servers, etcdServers, ...kept, groups, ...names, topology, snapshot, waitedMs };
    const unmet = judge(gate, view);
    const elapsedSeconds = waitedMs / 1000;
    if (unmet === undefined) {
      emit({ event: "gate-passed", check, subject, elapsedSeconds });
      return snapshot;
    }
    const hopeless = check === "agent-current" ? lagOf(subject, view)?.remedy : undefined;
    if (hopeless !== undefined)
      throw new RunError("agent-failed", `The update stops: ${unmet}`, hopeless, await consoleOf(subject, wait));
    if (check === "defragmented" && defragmentationFailed(subject, view))
      throw new RunError("agent-failed", unmet, defragmentAgain, await consoleOf(subject, wait));
    const left = nodesLeft(gate, view);
    if (left !== undefined) {
      if (left < (fewestLeft ?? left)) progressAt = clock.now();
      fewestLeft = Math.min(left, fewestLeft ?? left);
    }
    const isOverdue = clock.now() - progressAt >= timeoutMs;
    if (check === "nodes-ready" && (isOverdue || clock.now() - askedAt >= groupErrorsEveryMs * scale)) {
      askedAt = clock.now();
      // The group's errors only explain the wait, so a failure to list them must not end it.
      cause = await askGroup(subject, wait, start).catch(() => cause);
    }
    const reason = [
      unmet,
      ...(cause === undefined ? [] : [`the group reports ${consoleLine(cause.message)}`]),
      ...[...watch.unreadable].map(([name, { message }]) => `${name} cannot be read: ${consoleLine(message)}`),
    ].join("; ");
    if (cause?.permanent && cause.remedy !== undefined)
      throw new RunError("group-failed", `${subject} cannot create its nodes: ${reason}`, cause.remedy);
    if (isOverdue) {
      const remedy = cause?.remedy ?? [...watch.unreadable.values()][0]?.remedy;
      throw await timedOut(gate, wait, progressAt > start ? `no further progress; ${reason}` : reason, remedy);
    }
    if (reason !== shown?.reason || waitedMs - shown.waitedMs >= repeatMs) {
      shown = { reason, waitedMs };
      emit({ event: "gate-waiting", check, subject, reason, elapsedSeconds });
    }
    await clock.sleep(pause * scale, signal);
    snapshot = await watch.look(replicas);
    if (signal.aborted) throw interrupted();
  }
}

/** Returns the error to report for a pool's group, such as `general-b`. */
async function askGroup(group: string, { topology, cloud }: GateWait, since: number): Promise<GroupError | undefined> {
  for (const pool of topology.pools ?? []) {
    const zone = Object.keys(pool.nodes).find((each) => groupName(pool.name, each) === group);
    if (zone === undefined) continue;
    const name = gceName.poolIn(topology.settings.name, pool.name, zone);
    return cloud.groupError?.({ name, zone }, since);
  }
  return undefined;
}

export function interrupted(): RunError {
  return new RunError("interrupted", "The run was interrupted", "Run the same command again: it continues from here");
}

async function timedOut(gate: Gate, wait: GateWait, reason: string, remedy: string | undefined): Promise<RunError> {
  return new RunError(
    "gate-timeout",
    `${gate.check} of ${gate.subject} timed out after ${wait.timeoutMs / 1000} s: ${reason}`,
    remedy ??
      remedies[gate.check] ??
      "Find the cause on the replica, then run the same command again: it continues from this step",
    await consoleOf(gate.subject, wait),
  );
}

/** Returns the end of an instance's serial console, under a heading. */
async function consoleOf(subject: string, { topology, cloud }: GateWait): Promise<readonly string[]> {
  const replica = allInstances(topology).find(({ name }) => name === subject);
  // The error must name the gate that did not hold, even if the console may not be read.
  const lines = replica === undefined ? [] : await cloud.serialConsole(replica).catch(() => []);
  return lines.length > 0 ? [`Serial console of ${subject}:`, ...lines.slice(-consoleLines).map(consoleLine)] : [];
}

/** A line of a console has no end but the one that a process on the instance gives it. */
function consoleLine(text: string): string {
  return clip(printable(text), longestLine);
}
