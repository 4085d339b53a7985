import type { Gate } from "../../plan/gate.ts";
import type { EndpointState } from "../../topology/endpoint/endpoint.ts";
import { serving } from "../../topology/fleet.ts";
import type { Instance, Topology } from "../../topology/topology.ts";
import {
  ableOf,
  healthyServers,
  named,
  type Proposal,
  readyChecks,
  restarting,
  restartsForKubelet,
  type Situation,
  staying,
} from "../situation.ts";
import { yieldingLeadership } from "./leadership.ts";

/**
 * Replicas that stay as they are and that get no traffic yet, or no more of it. Those that are known to be healthy come first: nobody
 * waits for the others.
 */
export function withoutTraffic<State extends EndpointState>(
  situation: Situation<State>,
  reaches: (endpoint: State, replica: Instance) => boolean,
): readonly string[] {
  const { current } = situation;
  const fleet = serving(current);
  const stopping = restarting(situation, fleet).map(({ name }) => name);
  const missing = staying(situation, fleet).filter(
    (name) => !stopping.includes(name) && !reaches(current.endpoint, named(current, fleet, name)),
  );
  // While others serve, one replica stays drained for its kubelet.
  const othersServe = fleet.of(current).some((each) => reaches(current.endpoint, each));
  const held = missing.find((name) => othersServe && restartsForKubelet(situation, fleet, name));
  return ableOf(
    situation,
    missing.filter((name) => name !== held),
  );
}

/** What is asked of replicas before they get traffic (R4). */
export function readyToServe(topology: Topology, names: readonly string[]): Gate[] {
  const checks = readyChecks(serving(topology));
  return names.flatMap((subject) => checks.map((check) => ({ when: "before", check, subject }) as const));
}

/** The step after which these replicas get traffic, too; `title` says how (R4). */
export function attachStep(
  current: Topology,
  names: readonly string[],
  title: string,
  endpoint: EndpointState,
): Proposal {
  const [first = current.settings.name] = names;
  const one = names.length === 1;
  return {
    kind: one ? "attach-backend" : "attach-backends",
    subject: one ? first : current.settings.name,
    title,
    before: current,
    after: { ...yieldingLeadership(current, names), endpoint },
    endpoint: { interruption: "none", reason: "the other backends keep serving" },
    gates: readyToServe(current, names),
  };
}

/** Those of the others that have to serve before one gets no more traffic. Who has no vote may go while nobody serves. */
export function takingOver(situation: Situation, others: readonly string[]): readonly string[] {
  return serving(situation.current).votes ? ableOf(situation, others) : healthyServers(situation, others);
}

/** The step after which a replica gets no traffic, while these others serve; `title` says how (R3). */
export function drainStep(
  situation: Situation,
  { name, others, title }: { readonly name: string; readonly others: readonly string[]; readonly title: string },
  endpoint: EndpointState,
): Proposal {
  const { current } = situation;
  return {
    kind: "drain-backend",
    subject: name,
    title,
    before: current,
    after: { ...current, endpoint },
    endpoint: { interruption: "none", reason: "connections are drained; the other backends keep serving" },
    gates: [
      // One that is known to be down may be the next to go.
      ...takingOver(situation, others).map(
        (other) => ({ when: "before", check: "api-ready", subject: other }) as const,
      ),
      { when: "after", check: "drained", subject: name },
    ],
  };
}
