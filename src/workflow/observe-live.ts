import type { ResourceChange } from "../plan/resource-change.ts";
import { driftLines } from "../report/phrase/drift-phrase.ts";
import type { PlannedChange } from "../terraform/plan-json.ts";
import type { StateResource } from "../terraform/state.ts";
import { sameTopology } from "../topology/equal.ts";
import { withoutInstance } from "../topology/observe.ts";
import { isBegun } from "../topology/observe-begun.ts";
import { isVacant, observeRemains } from "../topology/restore/remains.ts";
import type { Topology } from "../topology/topology.ts";
import { driftOf } from "./drift/drift.ts";
import { replacingAttributes } from "./drift/ignore-changes.ts";
import { narrowed } from "./drift/opened-rules.ts";
import { unchanged } from "./drift/unchanged.ts";
import { unmanagedAttributes } from "./drift/unmanaged-attributes.ts";
import { allGone, observeState, type Wanted } from "./observe-state.ts";
import type { Storage } from "./ports.ts";
import { refuseStrangeHolder } from "./refusals/strange-holder.ts";
import { RunError } from "./run-error.ts";
import { storedResources } from "./stored-resources.ts";
import type { Workspace } from "./workspace.ts";

/** Refreshing shows what has vanished, and what vanishes with that shows after one more; then nothing is left to show. */
const mostRefreshes = 3;

/** The topology as Terraform's stored state has it; null for no cluster. Asks no cloud but for the state itself. */
export async function observeStored(storage: Storage, wanted?: Wanted): Promise<Topology | null> {
  return observeState(usable(await storedResources(storage)), wanted);
}

/** A cluster as refreshed state shows it. */
export interface Observed {
  /** null for no cluster. */
  readonly topology: Topology | null;
  /** The changes that set back what was changed outside Quorate, beside the topology. */
  readonly drift: readonly ResourceChange[];
}

/**
 * The topology as it is, from refreshed state. Terraform's plan of that topology must be empty; anything else is drift.
 * Throws a RunError that names it where no step can set it back.
 */
export async function observeLive(workspace: Workspace, storage: Storage, wanted?: Wanted): Promise<Observed> {
  const resources = usable(await storedResources(storage));
  const stored = observeState(resources, wanted);
  let topology = stored && (await workspace.adopt(stored, withoutInstance(resources)));
  // Of an interrupted creation, Terraform would plan the rest. What is there now is seen when it is deleted.
  if (topology !== null && isBegun(topology)) return { topology, drift: [] };
  for (let refreshes = 0; topology !== null; refreshes++) {
    const plan = await workspace.plan(topology);
    const prior = usable(plan.priorResources);
    const read: Topology | null = observeState(prior, wanted);
    // The remains of a cluster can look like an interrupted creation, but the stored state shows that it had instances.
    if ((read === null || isBegun(read)) && wanted && observeRemains(prior, wanted) !== null) throw allGone([]);
    const refreshed: Topology | null = read && (await workspace.adopt(read, withoutInstance(prior)));
    if (sameTopology(refreshed, topology) || refreshes === mostRefreshes) {
      const vacant = isVacant(topology);
      // A seed that the state does not know yet may hold the IP.
      if (!vacant || topology.restore === undefined) refuseStrangeHolder(topology, plan.priorResources);
      const changed = unchanged(plan.changes, topology, stored ?? topology).map(({ address }) => address);
      const configuration = workspace.configuration(topology);
      const back = plan.changes.filter(({ address }) => changed.includes(address));
      // A deletion needs no resource replaced first. Terraform plans again, without the differences that force it.
      if (wanted === null && workspace.ignore(replacingAttributes(back)))
        return observeLive(workspace, storage, wanted);
      const { changes, lasting } = driftOf(
        narrowed(vacant ? back.map(asCreation) : back, configuration),
        wanted === null || vacant,
      );
      const unplanned = wanted === null ? [] : unmanagedAttributes(plan.priorResources, configuration);
      if (lasting.length + unplanned.length === 0) return { topology, drift: changes };
      throw drifted([...lasting, ...unplanned, ...changes.flatMap(driftLines)]);
    }
    topology = refreshed;
  }
  return { topology: null, drift: [] };
}

/** Why a run ends where something was changed that no step can set back. */
export function drifted(lines: readonly string[]): RunError {
  return new RunError(
    "drift",
    "The cluster was changed outside Quorate, and not all of the changes can be reverted",
    "Follow the advice for each change, then run the command again",
    lines,
  );
}

function usable(resources: readonly StateResource[]): readonly StateResource[] {
  const odd = resources.filter(({ tainted, deposed, module, index }) => tainted || deposed || module || index !== null);
  if (odd.length === 0) return resources;
  throw new RunError(
    "unusable-state",
    "Terraform's state holds resources that Quorate cannot use",
    "Check each resource: use `terraform untaint` if it is complete, and `terraform state rm` if it does not belong to this cluster",
    odd.map(
      ({ address, tainted, deposed }) =>
        `${address} ${tainted ? "is tainted" : deposed ? "is deposed" : "is not managed by Quorate"}`,
    ),
  );
}

/** Before a restore, whatever the state lacks is created. What exists already is imported instead, as in any step. */
function asCreation(change: PlannedChange): PlannedChange {
  return change.importing === null ? change : { ...change, importing: null, actions: ["create"], before: null };
}
