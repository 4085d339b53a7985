import { quorum } from "../../cluster/quorum.ts";
import type { Gate } from "../../plan/gate.ts";
import { type Refusal, refusal } from "../../plan/refusal.ts";
import type { EndpointEffect } from "../../plan/step.ts";
import { agentOf, hasLegacyAgent } from "../../topology/agent.ts";
import { withOptions } from "../../topology/api-server.ts";
import { changedAll, enrolled, type Fleet } from "../../topology/fleet.ts";
import type { Instance } from "../../topology/topology.ts";
import { isUpgrade, restartsStaticPods } from "../../topology/upgrade/versions.ts";
import { drain, endpointSteps } from "../endpoint/endpoint-steps.ts";
import {
  healthyMembers,
  healthyServers,
  isIdle,
  isSpareable,
  named,
  type Proposal,
  restarting,
  restartsEtcd,
  type Situation,
} from "../situation.ts";
import { versionTitle, withRestartedVersions } from "../upgrade/restart.ts";
import { quotaGates, quotaTitle, restartedQuota } from "../upkeep/quota.ts";
import { getsOptions, optionsWork } from "./api-options.ts";
import { bringBack } from "./lost-quorum.ts";

/** Starts a replica that is stopped: by somebody's hand, or because a restart was torn apart. */
export function startStopped(situation: Situation, fleet: Fleet): Proposal | undefined {
  const stopped = restarting(situation, fleet).find(({ running }) => !running);
  return stopped && updateReplica(situation, fleet, stopped);
}

/** The next replica that has to be stopped for a change while the others go on (R12): drained, then restarted. */
export function restartSafely(situation: Situation, fleet: Fleet): Proposal | undefined {
  const able = restarting(situation, fleet).filter(({ name }) => isSpareable(situation, fleet, name));
  const { current } = situation;
  // Other options are tried where the last ones may have failed, and not on one more.
  const wanted = (each: Instance) => named(situation.target, fleet, each.name);
  const due = able.filter(
    (each) => getsOptions(situation, fleet, each) || each.etcdVersion !== wanted(each).etcdVersion,
  );
  const out =
    due.find((each) => isIdle(situation, each)) ??
    due.find((each) => fleet.serves && !endpointSteps(current).reaches(current.endpoint, each)) ??
    // A rollback starts with the last one that was upgraded, which may be stuck.
    due.findLast((each) => isUpgrade(wanted(each), each));
  // No gate waits for an unhealthy replica before the others know the etcd nodes.
  const replica =
    out ?? able.find(({ name }) => fleet.votes || healthyServers(situation, [name]).length > 0) ?? able[0];
  if (replica === undefined) return undefined;
  const etcdRuns = !restartsEtcd(replica, wanted(replica));
  return drain(situation, fleet, replica, etcdRuns) ?? restart(situation, fleet, replica);
}

/**
 * A restart that takes the cluster down, because it has one or two voters, or one API server: only where that is accepted
 * (R12), and where all others are healthy, so that the cluster is back when it is through.
 */
export function restartWithOutage(situation: Situation, fleet: Fleet): Proposal | Refusal | undefined {
  const [first] = restarting(situation, fleet);
  if (first === undefined) return undefined;
  const replica =
    restarting(situation, fleet).find(({ name }) => downBeside(situation, fleet, name).length === 0) ?? first;
  return refusalOfOutage(situation, fleet, replica, first) ?? restart(situation, fleet, replica);
}

/** Returns why the cluster may not go down for this instance's restart. `blamed` is named if health is the reason. */
export function refusalOfOutage(
  situation: Situation,
  fleet: Fleet,
  replica: Instance,
  blamed = replica,
): Refusal | undefined {
  const count = enrolled(situation.current, fleet).length;
  if (count > (fleet.votes ? 2 : 1) || downBeside(situation, fleet, replica.name).length > 0)
    return refusalToRestart(situation, fleet, blamed.name);
  if (situation.acceptOutage) return undefined;
  const what = fleet.votes ? `a cluster of ${count === 1 ? "one voter" : "two voters"}` : "the only API server";
  return refusal(
    "Q057",
    `${changes(situation, fleet, replica)} stops ${what}`,
    `Set spec.controlPlane.acceptOutage to true, or ${fleet.votes ? `grow the cluster to three ${fleet.noun}s` : "add a replica"} first`,
  );
}

/**
 * Where nobody serves: restarts one that is known not to. Nobody loses anything by it, and the other etcd nodes may bring the
 * API back.
 */
export function restartIdle(situation: Situation, fleet: Fleet): Proposal | undefined {
  const { current } = situation;
  const decides = healthyMembers(situation).length >= quorum(current.members.length);
  if (fleet.votes || !decides || healthyServers(situation, enrolled(current, fleet)).length > 0) return undefined;
  const idle = restarting(situation, fleet).find((replica) => isIdle(situation, replica));
  return idle && restart(situation, fleet, idle);
}

/**
 * Gives other options to an API server that is down, where a restart would be refused: its options may be the cause. etcd runs on, so
 * this needs no quorum and no consent to an outage.
 */
export function mendOptions(situation: Situation, fleet: Fleet): Proposal | undefined {
  const down = restarting(situation, fleet).find(
    (each) =>
      each.running &&
      getsOptions(situation, fleet, each) &&
      isIdle(situation, each) &&
      !isSpareable(situation, fleet, each.name),
  );
  if (down === undefined) return undefined;
  return {
    ...updateReplica(situation, fleet, down, {
      machineType: down.machineType,
      etcdQuota: down.etcdQuota ?? 0,
      ...(down.etcdVersion && { etcdVersion: down.etcdVersion }),
    }),
    endpoint: { interruption: "none", reason: "the replica is not serving the API" },
    gates: [{ when: "after", check: "api-ready", subject: down.name }],
  };
}

/** What a restart is for, as the subject of a sentence. */
function changes({ target }: Situation, fleet: Fleet, replica: Instance): string {
  const { name, machineType, apiServer } = replica;
  const wanted = named(target, fleet, name);
  if (wanted.machineType !== machineType) return `Changing the machine type of ${name}`;
  if (hasLegacyAgent(replica, wanted.startupScript)) return `Restarting ${name}, whose agent cannot update itself,`;
  if (versionTitle(replica, wanted, fleet) !== undefined) return `Changing the version of ${name}`;
  if (wanted.etcdQuota !== replica.etcdQuota) return `Changing the etcd quota of ${name}`;
  if (restartsStaticPods(replica, wanted)) return `Upgrading the kubelet of ${name}`;
  return wanted.apiServer === apiServer ? `Updating ${name}'s etcd endpoints` : `Updating ${name}'s API server options`;
}

function refusalToRestart(situation: Situation, fleet: Fleet, name: string): Refusal {
  const { members } = situation.current;
  const down = downBeside(situation, fleet, name);
  const names = down.join(", ");
  const decides = healthyMembers(situation).length >= quorum(members.length);
  const reason = fleet.votes
    ? `the others would not be a quorum of ${members.length} voters`
    : "no API server would remain";
  const remedy = decides ? `Replace ${names} first with \`quorate replace\`, or repair it` : bringBack(down);
  const failed = optionsWork(situation, fleet, named(situation.current, fleet, name)).find(({ subject }) =>
    down.includes(subject),
  );
  const upgrades = versionTitle(named(situation.current, fleet, name), named(situation.target, fleet, name), fleet);
  return refusal(
    "Q053",
    `${name} cannot be restarted while ${names} is not healthy: ${reason}`,
    failed
      ? `If ${failed.subject} does not start with its new ${upgrades ? "version, revert the upgrade" : "options, correct or revert spec.controlPlane.apiServer"}. Otherwise, repair it`
      : remedy,
  );
}

/** Others of the fleet that are not healthy. */
function downBeside(situation: Situation, fleet: Fleet, name: string): string[] {
  const all = enrolled(situation.current, fleet);
  const healthy = fleet.votes ? healthyMembers(situation) : healthyServers(situation, all);
  return all.filter((other) => other !== name && !healthy.includes(other));
}

/**
 * Restarts an instance, or only stops it if it has a legacy agent: `startStopped` comes next. Terraform writes metadata before it stops
 * an instance, so an interrupted single step could leave the old agent running under the new script.
 */
function restart(situation: Situation, fleet: Fleet, replica: Instance): Proposal {
  const { current, target } = situation;
  const { name } = replica;
  const update = updateReplica(situation, fleet, replica);
  if (!replica.running || !hasLegacyAgent(replica, named(target, fleet, name).startupScript)) return update;
  const stopsEtcd = fleet.votes && update.endpoint.interruption === "outage";
  return {
    ...update,
    title: `Stop ${name}, whose agent cannot update itself`,
    after: changedAll(current, (each) => (each.name === name ? { ...each, running: false } : each)),
    ...(stopsEtcd && { endpoint: { interruption: "outage", reason: `etcd has no quorum while ${name} restarts` } }),
    gates: optionsWork(situation, fleet, replica),
  };
}

/** Stops an instance, or its API server, and starts it again as it is wanted; its data disk stays. */
function updateReplica(situation: Situation, fleet: Fleet, replica: Instance, kept: Partial<Instance> = {}): Proposal {
  const { current, target } = situation;
  const { name } = replica;
  const wanted = { ...named(target, fleet, name), ...kept };
  const { machineType, etcdServers, apiServer, startupScript } = wanted;
  // The new agent may need the metadata that an earlier release did not write.
  const { lacks: _, ...complete } = replica;
  const booted = !replica.running && hasLegacyAgent(replica, startupScript) ? { ...complete, startupScript } : replica;
  const updated = {
    ...withRestartedVersions(withOptions(booted, apiServer), wanted, fleet),
    ...restartedQuota(replica, wanted),
    machineType,
    running: true,
    ...(etcdServers && { etcdServers }),
  };
  const safe = !replica.running || isSpareable(situation, fleet, name);
  return {
    kind: `update-${fleet.instance}`,
    subject: name,
    title: titleWithVersion(replica, updated, fleet),
    before: current,
    after: changedAll(current, (each) => (each.name === name ? updated : each)),
    endpoint:
      !safe && !fleet.votes && isIdle(situation, replica)
        ? { interruption: "none", reason: "the replica is not serving the API" }
        : effect(situation, fleet, replica, safe),
    gates: [
      ...quotaGates(situation, replica, updated),
      ...optionsWork(situation, fleet, replica),
      ...runsAgain(situation, fleet, name),
    ],
  };
}

function titleWithVersion(was: Instance, is: Instance, fleet: Fleet): string {
  const [first, ...parts] = [versionTitle(was, is, fleet), quotaTitle(was, is)].filter((part) => part !== undefined);
  const other = titleFor(was, is);
  if (first === undefined) return other;
  const changesMore = !was.running || was.machineType !== is.machineType || was.apiServer !== is.apiServer;
  const rest = changesMore ? [...parts, other] : parts;
  return [first, ...rest.map((part) => `${part.charAt(0).toLowerCase()}${part.slice(1)}`)].join("; ");
}

function titleFor(
  { name, machineType: was, apiServer: had, running, startupScript: script }: Instance,
  { machineType, apiServer, startupScript }: Instance,
): string {
  if (script !== startupScript)
    return `Start ${name}${was === machineType ? "" : ` as ${machineType}`} with agent ${agentOf(startupScript)}${had === apiServer ? "" : " and new API server options"}`;
  if (!running) return `Start ${name}, which is stopped`;
  return was === machineType
    ? `Restart the API server of ${name} with ${had === apiServer ? "the new etcd endpoints" : "new options"}`
    : `Restart ${name} as ${machineType} (it is ${was})${had === apiServer ? "" : ", with new API server options"}`;
}

/**
 * The gates after an instance was started. Who is known to be down is not waited for: that a quorum agrees on the started
 * one's vote is enough, because each step asks again for the health that it needs. Where there can be no quorum before
 * another one is started too, that one's gates are the first to ask. Where nobody else is stopped, they ask even so:
 * without a quorum a healthy replica looks like an unhealthy one.
 */
export function runsAgain(situation: Situation, fleet: Fleet, name: string): Gate[] {
  const serves: Gate[] = fleet.serves ? [{ when: "after", check: "api-ready", subject: name }] : [];
  if (!fleet.votes) return serves;
  const { members } = situation.current;
  const down = downBeside(situation, fleet, name);
  const othersStopped = restarting(situation, fleet).some((replica) => !replica.running && replica.name !== name);
  if (othersStopped && members.length - down.length < quorum(members.length)) return [];
  return [
    { when: "after", check: "member-votes", subject: name },
    ...serves,
    ...(down.length === 0 ? ([{ when: "after", check: "etcd-healthy", subject: name }] as const) : []),
  ];
}

/** Returns what clients notice of a restart. `whole`: it includes etcd, whatever else changes. */
export function effect(
  { current, target }: Situation,
  fleet: Fleet,
  replica: Instance,
  safe: boolean,
  whole = false,
): EndpointEffect {
  if (safe && fleet.serves) return endpointSteps(current).whileDown(current.endpoint, replica);
  if (safe) return { interruption: "none", reason: "the other etcd nodes keep quorum" };
  const { name } = replica;
  const { machineType, etcdVersion, etcdQuota } = named(target, fleet, name);
  const etcdRuns = !whole && etcdVersion === replica.etcdVersion && etcdQuota === replica.etcdQuota;
  if (fleet.votes && machineType === replica.machineType && etcdRuns)
    return { interruption: "outage", reason: `the API server of ${name} restarts while clients use it` };
  const reason = fleet.votes ? `etcd has no quorum while ${name} restarts` : `the API is down while ${name} restarts`;
  return { interruption: "outage", reason };
}
