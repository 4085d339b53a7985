import { isRefusal, type Refusal, refusal } from "../plan/refusal.ts";
import { enrolled, type Fleet, fleetsOf, serving } from "../topology/fleet.ts";
import type { Topology } from "../topology/topology.ts";
import { hasLegacyAgents, updateAgents } from "./agents.ts";
import { create, createReplicas, revokeSecretWriter } from "./create.ts";
import { endpointSteps } from "./endpoint/endpoint-steps.ts";
import { changePools } from "./pools.ts";
import { gatesOf } from "./required-gates.ts";
import { finishRestore } from "./restore/restore-steps.ts";
import { withdrawAccess } from "./settings/secret-access.ts";
import { growDisks, tidy, updateSettings } from "./settings/update-settings.ts";
import { healthyServers, type Proposal, type Situation, unannounced } from "./situation.ts";
import { removeUnreachable } from "./unreachable-zones.ts";
import { updateKubelets } from "./upgrade/kubelets.ts";
import { changeServers } from "./voters/change-servers.ts";
import { revive } from "./voters/lost-quorum.ts";
import { addSafely, changeVoters } from "./voters/membership.ts";
import { clearOrphans, repair } from "./voters/repair.ts";
import { mendOptions, restartIdle, restartWithOutage, startStopped } from "./voters/update-replica.ts";

/** A situation in which there may be no cluster yet. */
type Beginning = Omit<Situation, "current"> & { readonly current: Topology | null };

/** The next step towards the target, or why it is refused. */
export function nextStep({ current, ...rest }: Beginning): Proposal | Refusal {
  const next = create(current, rest.target) ?? (current === null ? undefined : nextOf({ current, ...rest }));
  if (next === undefined) throw new Error("the planner knows no step towards the desired topology");
  return next;
}

/** What is due first, of all the steps that a cluster which exists can take. */
function nextOf(situation: Situation): Proposal | Refusal | undefined {
  const endpoint = endpointSteps(situation.current);
  return (
    removeUnreachable(situation) ??
    inSome(situation, clearOrphans) ??
    // The others cannot join a first replica whose API server does not start.
    (situation.current.secretAccess === "write" ? inSome(situation, mendOptions) : undefined) ??
    inSome(situation, createReplicas) ??
    endpoint.rescue?.(situation) ??
    inSome(situation, restartIdle) ??
    unfinishedFirst(situation) ??
    inSome(situation, startStopped) ??
    inSome(situation, mendOptions) ??
    revokeSecretWriter(situation) ??
    updateAgents(situation) ??
    // Legacy agents are replaced by the restarts of `changeInstances`.
    (hasLegacyAgents(situation) ? growDisks(situation) : changeSettings(situation)) ??
    inSome(situation, addUnannounced) ??
    updateKubelets(situation, "rollbacks") ??
    moveEndpoint(situation) ??
    withdrawAccess(situation, endpoint.admit?.(situation)) ??
    inSome(situation, changeInstances) ??
    endpoint.dismantle?.(situation) ??
    updateKubelets(situation, "all") ??
    tidy(situation) ??
    changePools(situation) ??
    finishRestore(situation)
  );
}

/** Updates the settings. If that has gates, a healthy replica that is out of the endpoint returns first: they may never open. */
function changeSettings(situation: Situation): Proposal | undefined {
  const settings = updateSettings(situation);
  if (settings === undefined || gatesOf(settings, situation.health).length === 0) return settings;
  const admit = endpointSteps(situation.current).admit?.(situation);
  return admit !== undefined && healthyServers(situation, [admit.subject]).length > 0 ? admit : settings;
}

function changeInstances(situation: Situation, fleet: Fleet): Proposal | Refusal | undefined {
  return fleet.votes ? changeVoters(situation, fleet) : changeServers(situation, fleet);
}

/** The first of the fleets' steps. */
function inSome<Next extends Proposal | Refusal>(
  situation: Situation,
  next: (situation: Situation, fleet: Fleet) => Next | undefined,
): Next | undefined {
  for (const fleet of fleetsOf(situation.current)) {
    const step = next(situation, fleet);
    if (step !== undefined) return step;
  }
  return undefined;
}

/** What is begun is finished first, unless that lacks a quorum which starting a stopped replica may bring back. */
function unfinishedFirst(situation: Situation): Proposal | Refusal | undefined {
  const begun = inSome(situation, repair);
  return begun !== undefined && isRefusal(begun) ? (inSome(situation, startStopped) ?? begun) : begun;
}

function addUnannounced(situation: Situation, fleet: Fleet): Proposal | Refusal | undefined {
  return unannounced(situation, fleet).length > 0 ? addSafely(situation, fleet) : undefined;
}

/**
 * Moves the endpoint, where that is due. Where nobody who could serve is healthy, it would lead nowhere: then a restart
 * that is due comes first, because it may cure one.
 */
function moveEndpoint(situation: Situation): Proposal | Refusal | undefined {
  const { current, target } = situation;
  const endpoint = endpointSteps(current);
  const fleet = serving(current);
  const servers = enrolled(current, fleet);
  const step = withdrawAccess(situation, endpoint.advance?.(situation));
  if (step === undefined || healthyServers(situation, servers).length > 0) return step;
  const to = endpoint.destination(target.endpoint);
  const refused = refusal(
    "Q053",
    `The endpoint's IP cannot move to ${to} while ${servers.join(", ")} is not healthy: no healthy replica could serve it`,
    revive(fleet, servers),
  );
  return restartWithOutage(situation, fleet) ?? refused;
}
