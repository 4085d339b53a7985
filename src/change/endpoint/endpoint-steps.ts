import type { Diagnostic } from "../../cluster/diagnostic.ts";
import type { Check } from "../../plan/gate.ts";
import type { EndpointEffect, Step } from "../../plan/step.ts";
import type { EndpointKind, EndpointState, StateOf } from "../../topology/endpoint/endpoint.ts";
import type { Fleet } from "../../topology/fleet.ts";
import type { ClusterSettings } from "../../topology/settings.ts";
import type { Instance, Topology } from "../../topology/topology.ts";
import type { Proposal, Situation } from "../situation.ts";
import { withLeadership } from "./leadership.ts";
import { loadBalanced } from "./load-balanced/load-balanced.ts";
import { selfClosing } from "./self-closing.ts";

/**
 * What the planner asks of a kind of endpoint: all that it knows of one. Those that answer with a proposal propose the
 * next step of theirs that is due, if any; a kind leaves out what is never due.
 */
export interface EndpointSteps<State extends EndpointState> {
  /** The endpoint of a new cluster, which leads to its first replica; undefined where all of that is there. */
  begin(current: State | null, first: Instance, target: State): State | undefined;
  /** Whether it leads to all replicas, and not to a single one. */
  spreads(endpoint: State): boolean;
  /** Whether a replica gets traffic where it spreads. */
  reaches(endpoint: State, replica: Instance): boolean;
  /** Where it is to lead, in words. */
  destination(target: State): string;
  /** The endpoint, ready for replicas in these zones too, which get no traffic yet. */
  extend(endpoint: State, zones: readonly string[]): State;
  /** What clients notice while a replica is down that the others can do without. */
  whileDown(endpoint: State, replica: Instance): EndpointEffect;
  /** What is asked before a replica that gets no more traffic is stopped or loses its membership. */
  released(topology: Topology<State>, name: string): readonly Check[];
  /** The endpoint when a replica that gets no more traffic loses its membership. */
  forget(current: Topology<State>, target: Topology<State>, name: string): State;
  /** The endpoint when all replicas are deleted at once. */
  vacate(endpoint: State): State;
  /** The endpoint without what nothing needs, when a replica is deleted and at the end. What is in use may take two steps. */
  shrink(after: Topology<State>, target: Topology<State>): State;
  /** The settings that can hold now, where some must wait until the endpoint is as they need it. Absent: all can. */
  settings?(current: Topology<State>, wanted: ClusterSettings): ClusterSettings;
  /** Leads somewhere again, where a torn step has left it leading nowhere. */
  rescue?(situation: Situation<State>): Proposal | undefined;
  /** Goes where it is to lead. */
  advance?(situation: Situation<State>): Proposal | undefined;
  /** Sends traffic to replicas that are ready for it. */
  admit?(situation: Situation<State>): Proposal | undefined;
  /** Takes a replica's traffic away before it restarts, where others can serve meanwhile. */
  drain?(situation: Situation<State>, replica: Instance): Proposal | undefined;
  /** Takes a replica's traffic away for good, and before that lets others take its place. */
  release?(situation: Situation<State>, replica: Instance): Proposal | undefined;
  /** Takes away what is left of the way that it no longer leads. */
  dismantle?(situation: Situation<State>): Proposal | undefined;
  /** What a cluster can have instead of an endpoint of another kind, as advice; its own kind never changes. */
  instead?(kind: string): string | undefined;
  /** What people have to do themselves when the cluster goes from one topology to the other. null: there was none. */
  announce?(before: Topology<State> | null, after: Topology<State>): readonly Diagnostic[];
}

const steps = {
  external: loadBalanced,
  internal: loadBalanced,
  unmanaged: selfClosing("unmanaged"),
  virtualIp: selfClosing("virtualIp"),
} satisfies {
  [Kind in EndpointKind]: EndpointSteps<StateOf<Kind>>;
};

/** The steps of a cluster's endpoint. Its kind is the same in all topologies of a plan (Q050). */
export function endpointSteps({ endpoint }: Pick<Topology, "endpoint">): EndpointSteps<EndpointState> {
  return steps[endpoint.kind];
}

/** What people have to do themselves, because of the kind of endpoint, for a plan with these steps. */
export function announceEndpoint(steps: readonly Step[]): readonly Diagnostic[] {
  const after = steps.at(-1)?.after;
  return after ? (endpointSteps(after).announce?.(steps[0]?.before ?? null, after) ?? []) : [];
}

/** Takes traffic away from an instance that restarts; what does not serve has none. `etcdRuns`: only its API server restarts. */
export function drain(situation: Situation, fleet: Fleet, instance: Instance, etcdRuns = false): Proposal | undefined {
  const { current } = situation;
  const step = fleet.serves ? endpointSteps(current).drain?.(situation, instance) : undefined;
  return withLeadership(current, fleet, instance, step, etcdRuns);
}

/** Takes traffic away from an instance that leaves; what does not serve has none. */
export function release(situation: Situation, fleet: Fleet, instance: Instance): Proposal | undefined {
  return fleet.serves ? endpointSteps(situation.current).release?.(situation, instance) : undefined;
}
