import { defaultQuota } from "../../cluster/file/monitoring/quota.ts";
import { optionsMark } from "../../topology/api-server.ts";
import { metadataKey } from "../../topology/names.ts";
import type { StatusReport } from "../../topology/status-report.ts";
import { noBalancers } from "../../topology/workloads/add-ons.ts";
import { autoscaler } from "../../topology/workloads/autoscaling.ts";
import type { Machine } from "../driver.ts";
import { backupReport } from "./backups.ts";
import { defragmentationReport } from "./defragment.ts";
import { type Alive, type Etcd, learners, type Member, voters } from "./etcd.ts";
import { addOns, charts, etcdServers, extraSans } from "./machine-metadata.ts";
import { poolsReport } from "./pools.ts";
import { restoreReport } from "./seed.ts";
import { versionsReport } from "./upgrade.ts";
import type { SimulatedReplica, World } from "./world.ts";

/** What a replica reports. */
export function statusReport(
  world: World,
  machine: Machine,
  replica: SimulatedReplica,
  drained: boolean,
): StatusReport {
  const key = world.keyOf(machine);
  const etcd = world.etcd(key);
  const memberId = replica.phase === "running" ? (world.dataOf(machine)?.memberId ?? null) : null;
  const member = etcd.members.find((candidate) => candidate.id === memberId);
  const serves = replica.phase === "running" && world.serves(machine);
  return {
    name: machine.name,
    memberId,
    role: member === undefined ? "none" : roleOf(etcd, member),
    voters: member === undefined ? [] : voters(etcd).map((voter) => voter.name),
    learners: member === undefined ? [] : learners(etcd).map((learner) => learner.name),
    alarms: [],
    drained,
    reached: replica.idleSince === null,
    apiReady: serves,
    apiServer: optionsMark(machine.metadata[metadataKey.apiServer]),
    acceptsEndpoint: true,
    unreachable: member !== undefined && member.id === etcd.leader ? silentVoters(etcd, world.alive(key)) : [],
    // As of a new cluster: kubeadm issues certificates for a year when a replica starts its member.
    certificateDays: replica.phase === "running" ? 364 : null,
    diskPercent: 1,
    dataBytes: member === undefined ? null : 20_480,
    quotaBytes: member === undefined ? null : Number(machine.metadata[metadataKey.etcdQuota] ?? defaultQuota),
    defragmentation: defragmentationReport(replica),
    extraSans: serves ? extraSans(machine) : [],
    etcdServers: serves ? (etcdServers(machine) ?? []) : [],
    // A simulated cluster has no keys that Google could be given. Drains wait for the autoscaler, so it counts as on.
    granted: addOns(machine).filter((name) => name === autoscaler),
    // Nor has it Services.
    balancers: serves && addOns(machine).includes(noBalancers) ? [] : null,
    addOns: serves ? addOns(machine) : [],
    charts: serves ? Object.fromEntries(charts(machine).map((name) => [name, null])) : null,
    ...(serves ? poolsReport(world, machine) : { nodes: null, draining: {}, autoscaler: null }),
    backup: backupReport(world, machine),
    ...restoreReport(world, machine),
    ...versionsReport(world, machine),
    sequence: replica.sequence,
  };
}

function roleOf(etcd: Etcd, member: Member): StatusReport["role"] {
  if (!member.voter) return "learner";
  return etcd.leader === member.id ? "leader" : "follower";
}

/** Voters that do not answer the leader. */
function silentVoters(etcd: Etcd, alive: Alive): readonly string[] {
  return voters(etcd)
    .filter(({ id }) => !alive.has(id))
    .map(({ name }) => name);
}
