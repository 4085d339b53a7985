import type { Diagnostic } from "../../cluster/diagnostic.ts";
import { nearest } from "../../cluster/nearest.ts";
import { quorum } from "../../cluster/quorum.ts";
import type { Health } from "../../plan/health.ts";
import { type Refusal, refusal } from "../../plan/refusal.ts";
import type { ChangeRequest } from "../../plan/request.ts";
import { changed, enrolled, type Fleet, instanceNames } from "../../topology/fleet.ts";
import type { Instance, Topology } from "../../topology/topology.ts";
import { restartsStaticPods } from "../../topology/upgrade/versions.ts";
import { endpointSteps } from "../endpoint/endpoint-steps.ts";
import { isHealthy } from "../health.ts";
import { find, has, healthyMembers, isOnly, type Proposal, restarting } from "../situation.ts";
import { isAhead } from "../upgrade/versions-by-now.ts";
import { revive } from "./lost-quorum.ts";

/** How a replacement begins: with a step of its own, or by going on with what is under way. */
export interface Replacement {
  readonly step?: Proposal;
  readonly said: readonly Diagnostic[];
}

/**
 * Begins to replace a replica: marks its instance. Every later plan then removes the instance and creates a new one (R11).
 * If a replacement is already under way, the request adds nothing: an unfinished new replica is not deleted for it. Nothing
 * begins if the request asks for something else.
 */
export function replaceReplica(
  fleet: Fleet,
  observed: Topology | null,
  desired: Topology,
  request: ChangeRequest,
  health: Health,
): Replacement | Refusal {
  if (request.kind !== "replace") return { said: [] };
  const { replica: name, again = false } = request;
  const unknown = unknownReplica(fleet, observed, desired, name);
  if (unknown !== undefined) return { refused: unknown };
  const replica = observed === null ? undefined : find(observed, fleet, name);
  if (observed === null || replica === undefined) return { said: [] };
  if (replica.markedForReplacement === true || observed.remove.includes(name)) return { said: [] };
  // A replica whose upgrade has failed is out of the endpoint, too.
  const peers = fleet.of(observed);
  const isUpgrading = isAhead(replica, peers) || peers.some((peer) => restartsStaticPods(peer, replica));
  const hasFailed = isUpgrading && !isHealthy(health, name, [replica]);
  if (isJoining(fleet, observed, desired, replica) && !again && !hasFailed) return { said: [goesOn(name)] };
  if (isOnly(observed, desired, fleet, name)) {
    const leaves = fleet.of(observed).length > 1;
    return leaves ? { said: [finishesFirst(name)] } : refusalOfOnly(fleet, observed, name, health);
  }
  return { step: markForReplacement(fleet, observed, name), said: [] };
}

/** Why there is no such replica to replace; undefined when there is one, or when the file wants one that is gone. */
function unknownReplica(
  fleet: Fleet,
  observed: Topology | null,
  desired: Topology,
  name: string,
): Diagnostic | undefined {
  const names = instanceNames(desired);
  const diagnose = (message: string, remedy: string) => refusal("Q070", message, remedy).refused;
  if (!names.includes(name)) {
    const near = nearest(name, names);
    const all = `The file has ${names.join(", ")}`;
    if (observed !== null && has(observed, fleet, name)) {
      return diagnose(
        `${name} is no longer in the file, so it cannot be replaced`,
        "To remove it, run `quorate apply`",
      );
    }
    return diagnose(
      `There is no replica ${JSON.stringify(name)} in the file`,
      near === undefined ? all : `Did you mean ${near}? ${all}`,
    );
  }
  if (observed !== null) return undefined;
  return diagnose(`${name} cannot be replaced: the cluster does not exist`, "Create the cluster with `quorate apply`");
}

/** Whether a replica is still on its way in: not announced to all, or a member that gets no traffic yet. */
function isJoining(fleet: Fleet, current: Topology, desired: Topology, replica: Instance): boolean {
  if (!enrolled(current, fleet).includes(replica.name)) return true;
  const stopped = restarting({ current, target: desired, health: null, acceptOutage: false }, fleet);
  if (stopped.some(({ name }) => name === replica.name)) return false;
  const { endpoint } = current;
  return fleet.serves && endpointSteps(current).spreads(endpoint) && !endpointSteps(current).reaches(endpoint, replica);
}

function goesOn(name: string): Diagnostic {
  return {
    severity: "warning",
    code: "Q059",
    message: `${name} is the new replica of an interrupted replacement: this plan finishes it, and does not replace it again`,
    remedy: `If it cannot be finished, delete it and start the replacement again: \`quorate replace FILE ${name} --again\``,
  };
}

function finishesFirst(name: string): Diagnostic {
  return {
    severity: "warning",
    code: "Q059",
    message: `${name} is the only member left: this plan finishes the removal of the others, and does not replace it again`,
    remedy: `To replace it, rename it in the file: the new one is added first, then ${name} is removed`,
  };
}

/** Why the only one of its fleet is not removed first. */
export function refusalOfOnly(fleet: Fleet, observed: Topology, name: string, health: Health): Refusal {
  const loss = fleet.votes ? "lose the cluster's data" : "leave no API server";
  const more = fleet.votes ? `two ${fleet.noun}s` : `another ${fleet.noun}`;
  return refusal(
    "Q056",
    `${name} is the only ${fleet.noun}: removing it first would ${loss}`,
    isHealthy(health, name, fleet.of(observed))
      ? `Add ${more} with \`quorate add${fleet.serves ? "" : " --etcd"}\`, apply, and then replace it; or rename the ${fleet.noun} in the file: the new one is added first, then ${name} is removed`
      : revive(fleet, [name]),
  );
}

/**
 * Why a plan that begins with this mark came to no end, where the replica itself is what cannot be removed; undefined
 * where something else is in the way.
 */
export function refusalToReplace({ subject: name, before }: Proposal, health: Health): Refusal | undefined {
  const members = before?.members ?? [];
  const others = members.filter((member) => member !== name);
  const healthy = before === null ? [] : healthyMembers({ current: before, health });
  const down = others.filter((member) => !healthy.includes(member));
  if (healthy.length < quorum(members.length)) {
    return refusal(
      "Q053",
      `${name} cannot be replaced: etcd has lost quorum (${healthy.length} of ${members.length} voters are healthy), so it can neither add nor remove a member`,
      `Run \`quorate status\`, and start or reset the instances that do not report, until ${quorum(members.length)} voters are healthy. Without a quorum, running replicas also look unhealthy. If the disks are lost, run \`quorate recover\``,
    );
  }
  if (down.length === 0 || others.length - down.length >= quorum(others.length)) return undefined;
  return refusal(
    "Q053",
    `${name} cannot be replaced while ${down.join(", ")} is not healthy: the remaining voters would not be a quorum`,
    `Repair or replace ${down.join(", ")} first`,
  );
}

function markForReplacement(fleet: Fleet, current: Topology, name: string): Proposal {
  return {
    kind: "mark-for-replacement",
    subject: name,
    title: `Mark ${name} for replacement, and turn off its deletion protection`,
    before: current,
    after: changed(current, fleet, name, { deletionProtection: false, markedForReplacement: true }),
    endpoint: { interruption: "none", reason: "no replica or route changes" },
  };
}
