import { metadataKey } from "../../topology/names.ts";
import { statusAttribute } from "../../topology/status-report.ts";
import type { CancelTimer } from "../clock.ts";
import type { DriverFactory, Machine } from "../driver.ts";
import { asWrittenBy, bootedAgent, updateAgent } from "./agent.ts";
import { backUp } from "./backups.ts";
import { bootstrap } from "./bootstrap.ts";
import { defragment, roundOf } from "./defragment.ts";
import { type ChangeTimes, lead } from "./leader.ts";
import { clusterName, isBalanced, poolOf } from "./machine-metadata.ts";
import { orderOf } from "./seed.ts";
import { statusReport } from "./status.ts";
import { upgrade } from "./upgrade.ts";
import { holds, passVirtualIps } from "./virtual-ip.ts";
import { type SimulatedReplica, type SimulationState, World } from "./world.ts";

/** How long things take in the simulation, in milliseconds. */
export interface SimulationTimes extends ChangeTimes {
  readonly bootMs: number;
  /** From leaving the load balancer to having no traffic left. */
  readonly drainMs: number;
  /** Between two reports of a replica. */
  readonly reportMs: number;
}

const defaults: SimulationTimes = { bootMs: 300, joinMs: 300, removeMs: 200, drainMs: 200, reportMs: 100 };
/** The period of a real agent's reports. */
const realReportMs = 10_000;
const longestTickMs = 50;

/**
 * A driver that only simulates what control planes do as far as quorum goes: replicas boot, join, report, drain and
 * die, but no program runs. Times that are not given have their defaults.
 */
export function simulatedDriver(given: Partial<SimulationTimes> = {}): DriverFactory {
  return (host, saved) => {
    const times = { ...defaults, ...given };
    if (Object(saved)["driver"] !== undefined)
      throw new Error(
        "The instances of this local cloud were not simulated: empty it first, with `quorate local reset`.",
      );
    const world = new World(host, saved as SimulationState | undefined);
    const tickMs = Math.max(1, Math.min(longestTickMs, ...Object.values(times)));
    let cancel: CancelTimer | null = null;

    function wake(): void {
      if (cancel !== null || world.replicas.size === 0) return;
      cancel = host.clock.after(tickMs, () => {
        cancel = null;
        tick(world, times);
        wake();
      });
    }

    wake();
    return {
      timeScale: times.reportMs / realReportMs,
      created: (machine) => {
        power(world, machine);
        wake();
      },
      started: (machine) => power(world, machine),
      stopped: (machine) => {
        power(world, machine);
        if (world.replicas.has(machine.id)) world.record(machine, "stopped");
      },
      deleted: (machine) => {
        if (world.replicas.delete(machine.id)) world.record(machine, "stopped", "the instance was deleted");
      },
      metadataChanged: (machine) => {
        balance(world, machine);
        restartApi(world, machine);
        defragment(world, machine);
      },
      membershipChanged: (machine) => balance(world, machine),
      changed: () => {},
      isHealthy: (_balancer, instance) => world.machines().some((each) => each.id === instance && world.serves(each)),
      kill: (machine) => {
        world.enter(machine, "killed");
        if (world.replicas.has(machine.id)) world.record(machine, "killed");
      },
      clusters: () => world.clusterFacts(),
      snapshot: () => world.snapshot(),
      stop: () => cancel?.(),
    };
  };
}

/** Everything that is due by now happens. */
function tick(world: World, times: SimulationTimes): void {
  const inPhase = (phase: SimulatedReplica["phase"]) =>
    world.machines().filter((machine) => world.replicas.get(machine.id)?.phase === phase);
  for (const machine of inPhase("booting")) boot(world, machine, times);
  for (const machine of inPhase("restarting")) if (isOver(world, machine, times)) world.enter(machine, "running");
  for (const key of world.clusters.keys()) lead(world, key, times);
  for (const machine of inPhase("waiting")) bootstrap(world, machine);
  passVirtualIps(world);
  for (const machine of world.machines()) updateAgent(world, machine, times.bootMs);
  for (const machine of world.machines()) upgrade(world, machine, times.bootMs);
  for (const key of world.clusters.keys()) backUp(world, key, times.reportMs);
  for (const machine of world.machines()) report(world, machine, times);
}

/** An instance is switched on or off. Instances that belong to no cluster are left alone. */
function power(world: World, machine: Machine): void {
  if (clusterName(machine) === null) return;
  const now = world.now();
  const old = world.replicas.get(machine.id);
  world.replicas.set(machine.id, {
    phase: machine.running ? "booting" : "off",
    since: now,
    sequence: old?.sequence ?? 0,
    reportedAt: old?.reportedAt ?? 0,
    idleSince: isBalanced(machine) ? null : (old?.idleSince ?? now),
    waitsFor: "",
    startedWith: argumentsOf(machine),
    agent: bootedAgent(machine),
    ...(old?.versions && { versions: old.versions }),
    defragmentation: { round: roundOf(machine), begun: false },
  });
}

/** Traffic begins to come to an instance, or to leave it. */
function balance(world: World, machine: Machine): void {
  const replica = world.replicas.get(machine.id);
  if (replica === undefined) return;
  const idleSince = isBalanced(machine) ? null : (replica.idleSince ?? world.now());
  world.replicas.set(machine.id, { ...replica, idleSince });
}

function boot(world: World, machine: Machine, times: SimulationTimes): void {
  if (!isOver(world, machine, times)) return;
  world.host.writeSerial(machine, "quorate: booted (a simulation: neither kubeadm nor etcd runs here)");
  const data = world.dataOf(machine);
  const inherits = orderOf(machine) !== undefined && data?.memberId !== null && data?.instance !== machine.id;
  world.enter(machine, data === undefined || inherits ? "waiting" : "running");
  world.record(machine, "booted");
}

/** Whether an instance, or its API server, has had the time to start. */
function isOver(world: World, machine: Machine, { bootMs }: SimulationTimes): boolean {
  return world.now() - (world.replicas.get(machine.id)?.since ?? 0) >= bootMs;
}

/** What an API server or etcd reads only when it starts. */
function argumentsOf({ metadata }: Machine): string | undefined {
  return (
    [metadata[metadataKey.etcdServers], metadata[metadataKey.apiServer], metadata[metadataKey.etcdQuota]].join("") ||
    undefined
  );
}

/** An API server that gets other etcd nodes or options starts again with these. Nobody is served meanwhile. */
function restartApi(world: World, machine: Machine): void {
  const replica = world.replicas.get(machine.id);
  const startedWith = argumentsOf(machine);
  if (replica === undefined || replica.startedWith === startedWith) return;
  world.replicas.set(machine.id, { ...replica, startedWith });
  if (replica.phase === "running") world.enter(machine, "restarting");
}

function report(world: World, machine: Machine, { reportMs, drainMs }: SimulationTimes): void {
  const replica = world.replicas.get(machine.id);
  const now = world.now();
  if (poolOf(machine) !== undefined) return;
  if (replica === undefined || !["waiting", "running", "restarting", "halted"].includes(replica.phase)) return;
  if (now - replica.reportedAt < reportMs) return;
  const isAdmitted = world.host.admitQuery(machine, "write");
  // The period starts after the write, as a real agent's does.
  const reported = { ...replica, sequence: replica.sequence + 1, reportedAt: world.now() };
  world.replicas.set(machine.id, reported);
  if (!isAdmitted) return;
  const drained = replica.idleSince !== null && now - replica.idleSince >= drainMs && !holds(machine);
  world.host.writeGuestAttribute(
    machine,
    statusAttribute,
    JSON.stringify(asWrittenBy(world, machine, statusReport(world, machine, reported, drained))),
  );
}
