import { isDeepStrictEqual } from "node:util";
import { canBecome } from "../cluster/file/machine-series.ts";
import { quorum } from "../cluster/quorum.ts";
import type { Check, Gate } from "../plan/gate.ts";
import type { Health } from "../plan/health.ts";
import type { Step } from "../plan/step.ts";
import { hasLegacyAgent } from "../topology/agent.ts";
import type { EndpointState } from "../topology/endpoint/endpoint.ts";
import { enrolled, type Fleet, fleetsOf, serving, voting } from "../topology/fleet.ts";
import type { Instance, Topology } from "../topology/topology.ts";
import { controlPlaneVersion, restartsStaticPods } from "../topology/upgrade/versions.ts";
import { isHealthy } from "./health.ts";

/** Where a plan stands while it is being made: the topology so far, and the one to arrive at. */
export interface Situation<Endpoint extends EndpointState = EndpointState> {
  readonly current: Topology<Endpoint>;
  readonly target: Topology<Endpoint>;
  readonly health: Health;
  /** Whether a restart that takes the whole cluster down is accepted. */
  readonly acceptOutage: boolean;
}

/** A step before it is numbered and its effect on etcd is worked out. */
export interface Proposal extends Omit<Step, "id" | "etcd" | "gates"> {
  /** Those that do not follow from what the step does (required-gates.ts). */
  readonly gates?: readonly Gate[];
}

/** Instances that the target does not have, or not as they can become: those are removed, and then added again. */
export function leaving(situation: Situation, fleet: Fleet): Instance[] {
  return fleet.of(situation.current).filter((instance) => !isStaying(situation, fleet, instance));
}

/**
 * Whether an instance can become what is wanted under its name. Some settings are for an instance's whole life, and one
 * that is marked to be replaced is to go.
 */
export function stays(instance: Instance, wanted: Instance | undefined): boolean {
  if (instance.markedForReplacement === true || wanted === undefined) return false;
  if (!canBecome(instance.machineType, wanted.machineType)) return false;
  const forLife = ({ zone, image, bootDisk, etcdDisk }: Instance) => ({ zone, image, bootDisk, etcd: etcdDisk?.type });
  return isDeepStrictEqual(forLife(instance), forLife(wanted));
}

function isStaying({ target }: Situation, fleet: Fleet, instance: Instance): boolean {
  return stays(instance, find(target, fleet, instance.name));
}

/** Instances that stay and have to be stopped to become what the target has, or that are stopped. */
export function restarting(situation: Situation, fleet: Fleet): Instance[] {
  const { current, target } = situation;
  return fleet
    .of(current)
    .filter(
      (instance) =>
        enrolled(current, fleet).includes(instance.name) &&
        isStaying(situation, fleet, instance) &&
        (!instance.running || restarts(instance, named(target, fleet, instance.name), fleet)),
    );
}

/** Whether an instance has to be stopped to become what is wanted, or its API server. */
export function restarts(instance: Instance, wanted: Instance, { serves }: Pick<Fleet, "serves">): boolean {
  return (
    (serves && controlPlaneVersion(instance) !== controlPlaneVersion(wanted)) ||
    restartsEtcd(instance, wanted) ||
    instance.apiServer !== wanted.apiServer ||
    !isDeepStrictEqual(instance.etcdServers, wanted.etcdServers)
  );
}

/** True if the change restarts the instance's member of etcd, or the whole instance. */
export function restartsEtcd(instance: Instance, wanted: Instance): boolean {
  return (
    instance.etcdVersion !== wanted.etcdVersion ||
    instance.etcdQuota !== wanted.etcdQuota ||
    instance.machineType !== wanted.machineType ||
    hasLegacyAgent(instance, wanted.startupScript)
  );
}

/** True if the instance is due to restart for its kubelet. That comes after all other changes of instances. */
export function restartsForKubelet(situation: Situation, fleet: Fleet, name: string): boolean {
  const { current, target } = situation;
  const isChanging = (each: Fleet) => [arriving, restarting, leaving].some((due) => due(situation, each).length > 0);
  return (
    !fleetsOf(current).some(isChanging) && restartsStaticPods(named(current, fleet, name), named(target, fleet, name))
  );
}

/** What shows that an instance of this fleet has come up. */
export function readyChecks({ votes, serves }: Pick<Fleet, "votes" | "serves">): readonly Check[] {
  return [...(votes ? (["member-votes"] as const) : []), ...(serves ? (["api-ready"] as const) : [])];
}

/** Instances that are still to be created. */
export function arriving({ current, target }: Situation, fleet: Fleet): Instance[] {
  return fleet.of(target).filter(({ name }) => !has(current, fleet, name));
}

/** Instances that exist and stay, but were not announced to every member: the step that added them was interrupted. */
export function unannounced(situation: Situation, fleet: Fleet): Instance[] {
  const { current } = situation;
  return fleet
    .of(current)
    .filter(
      (instance) =>
        isStaying(situation, fleet, instance) &&
        !enrolled(current, fleet).includes(instance.name) &&
        !current.remove.includes(instance.name),
    );
}

/** Names of instances that are part of the cluster, and stay. */
export function staying(situation: Situation, fleet: Fleet): string[] {
  const { current } = situation;
  return fleet
    .of(current)
    .filter((instance) => enrolled(current, fleet).includes(instance.name) && isStaying(situation, fleet, instance))
    .map(({ name }) => name);
}

/** Members whose vote may be counted on. */
export function healthyMembers({ current, health }: Pick<Situation, "current" | "health">): string[] {
  const instances = voting(current).of(current);
  return current.members.filter((member) => isHealthy(health, member, instances));
}

/** Whether the others are enough for etcd to decide while this one is down. */
export function othersDecide(situation: Pick<Situation, "current" | "health">, name: string): boolean {
  const others = healthyMembers(situation).filter((member) => member !== name);
  return others.length >= quorum(situation.current.members.length);
}

/** Whether the cluster can do without this one for a while: etcd decides meanwhile, and somebody serves. */
export function isSpareable(situation: Pick<Situation, "current" | "health">, fleet: Fleet, name: string): boolean {
  if (fleet.votes) return othersDecide(situation, name);
  const others = enrolled(situation.current, fleet).filter((other) => other !== name);
  return healthyServers(situation, others).length > 0;
}

/** Those that may be counted on to serve. */
export function healthyServers(
  { current, health }: Pick<Situation, "current" | "health">,
  names: readonly string[],
): string[] {
  const instances = serving(current).of(current);
  return names.filter((name) => isHealthy(health, name, instances));
}

/** Whether an instance is known to do nothing. One that is only silent may still serve. */
export function isIdle({ health }: Pick<Situation, "health">, { name, running }: Instance): boolean {
  return !running || health?.[name] === "unhealthy";
}

/** Those of these for whom it makes sense to wait until they serve: the healthy ones; all where none is. */
export function ableOf(situation: Situation, names: readonly string[]): readonly string[] {
  const able = healthyServers(situation, names);
  return able.length > 0 ? able : names;
}

/** Whether nobody could take over from an instance: no other is part of the cluster, and none is to come. */
export function isOnly(observed: Topology, desired: Topology, fleet: Fleet, name: string): boolean {
  const names = [...enrolled(observed, fleet), ...fleet.of(desired).map((instance) => instance.name)];
  return names.every((each) => each === name);
}

export function has(topology: Topology, fleet: Fleet, name: string): boolean {
  return find(topology, fleet, name) !== undefined;
}

export function find(topology: Topology, fleet: Fleet, name: string): Instance | undefined {
  return fleet.of(topology).find((instance) => instance.name === name);
}

/** The instance of this name, which the topology must have. */
export function named(topology: Topology, fleet: Fleet, name: string): Instance {
  const instance = find(topology, fleet, name);
  if (instance === undefined) throw new Error(`the topology has no ${fleet.noun} ${name}`);
  return instance;
}
