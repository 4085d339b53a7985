import { quorum } from "../cluster/quorum.ts";
import { allInstances } from "../topology/fleet.ts";
import type { StatusReport } from "../topology/status-report.ts";
import type { Instance, Topology } from "../topology/topology.ts";
import type { Snapshot } from "./watch.ts";

/** What a gate is judged on: the announced members, and what the replicas report. */
export interface View {
  readonly members: readonly string[];
  /** Names of those who run an API server. */
  readonly servers: readonly string[];
  /** The etcd nodes that are announced to each replica, by its name; none where etcd runs beside it. */
  readonly etcdServers: ReadonlyMap<string, readonly string[]>;
  /** The options that are announced to each replica for its API server, by its name. Absent: none. */
  readonly apiServers?: ReadonlyMap<string, string | undefined>;
  /** The add-ons that each replica must keep in the cluster, by its name. */
  readonly addOns: ReadonlyMap<string, readonly string[]>;
  /** The charts that replicas must keep in the cluster. Absent: none. */
  readonly charts?: readonly string[];
  /** How many nodes each group of a pool has, such as `general-b`. */
  readonly groups: ReadonlyMap<string, number>;
  /** The pools that the autoscaler is told to scale, with those groups. Absent: none. */
  readonly scaledPools?: readonly { readonly groups: readonly string[]; readonly spot: boolean }[];
  /** Names that certificates have beside the endpoint's. */
  readonly extraSans: readonly string[];
  /** Whether there is a second address of the endpoint, which nobody has chosen, and for which they are valid, too. */
  readonly internalAddress: boolean;
  /** The hash of the agent that is announced to each instance and each group. */
  readonly agents?: ReadonlyMap<string, string | undefined>;
  /** The topology that the metadata of the instances describes. */
  readonly topology?: Topology;
  readonly snapshot: Snapshot;
  /** How long the gate has been waited for, in milliseconds. */
  readonly waitedMs: number;
}

/** Why a check of this subject does not hold; undefined when it does. */
export type Judge = (subject: string, view: View) => string | undefined;

/** What those of these replicas report that report anything. */
export function reportsOf(names: readonly string[], { snapshot }: View): StatusReport[] {
  return names.flatMap((name) => snapshot.get(name) ?? []);
}

export function votes({ role }: StatusReport): boolean {
  return role === "leader" || role === "follower";
}

/** Whether an instance does all that it is there for. */
export function isWell(report: StatusReport, { members, servers }: View): boolean {
  const { name, apiReady } = report;
  return (votes(report) || !members.includes(name)) && (apiReady || !servers.includes(name));
}

/** Why too few voters other than the subject are healthy; undefined when there are as many as needed. */
export function tooFewWithout(subject: string, view: View, needed: number): string | undefined {
  const others = view.members.filter((name) => name !== subject);
  const healthy = reportsOf(others, view).filter((report) => isWell(report, view));
  return healthy.length >= needed ? undefined : `${healthy.length} healthy voters would stay, ${needed} are needed`;
}

/**
 * Why the members do not agree on something; undefined when they do. Nobody is believed alone: a quorum of the members
 * must report, and all that do must agree.
 */
export function dissent(view: View, holds: (report: StatusReport) => boolean): string | undefined {
  const reports = reportsOf(view.members, view);
  const needed = quorum(view.members.length);
  if (reports.length < needed)
    return `${reports.length} of ${view.members.length} members report, ${needed} are needed`;
  const others = reports.filter((report) => !holds(report)).map((report) => report.name);
  return others.length === 0 ? undefined : `not yet confirmed by ${others.join(", ")}`;
}

/** Returns an instance as its metadata describes it. */
export function announcedInstance(name: string, { topology }: View): Instance | undefined {
  return topology && allInstances(topology).find((instance) => instance.name === name);
}
