import type { DetailedStep } from "../plan/plan.ts";
import type { ResourceChange } from "../plan/resource-change.ts";
import type { TerraformPlan } from "../terraform/plan-json.ts";
import type { Topology } from "../topology/topology.ts";
import { nameUnknown } from "./adopt.ts";
import { unchanged } from "./drift/unchanged.ts";
import { drifted } from "./observe-live.ts";
import { planStep } from "./plan-step.ts";
import { unreviewedChange } from "./refusals/unreviewed-change.ts";
import type { Workspace } from "./workspace.ts";

/** Terraform's plan of the step, applied only if it holds nothing that was not reviewed (R8). */
export async function applyReviewed(step: DetailedStep, workspace: Workspace): Promise<void> {
  const violations = await planStep(step, workspace);
  if (violations.length > 0) {
    throw unreviewedChange(
      `Terraform would change more in step ${step.id} than was reviewed. The step was not applied`,
      "Find out who changed these resources, then plan again",
      violations,
    );
  }
  await workspace.apply();
}

/**
 * Announces the topology's membership to every replica, if a killed run has reached only some. Nothing else may
 * change by it, but what is left of `drift` that was set back. Returns true if there was anything to apply.
 */
export async function announceToAll(
  topology: Topology,
  workspace: Workspace,
  drift: readonly ResourceChange[] = [],
): Promise<boolean> {
  const plan = await workspace.plan(topology);
  const differs = plan.changes.some(({ actions, importing }) => importing !== null || !isNothing(actions));
  if (differs) await applyPlanned(plan, topology, topology, workspace, drift);
  return differs;
}

/** Writes into the state what refreshing shows, and with it the instances that exist though no state knows them. */
export async function catchUp(
  { topology, drift }: { readonly topology: Topology; readonly drift: readonly ResourceChange[] },
  stored: Topology | null,
  workspace: Workspace,
): Promise<void> {
  const known = stored ?? topology;
  const named = nameUnknown(topology, known);
  const plan = await workspace.plan(named);
  if (plan.changes.some(({ importing }) => importing !== null))
    await applyPlanned(plan, named, known, workspace, drift);
  else await workspace.refresh(topology);
}

async function applyPlanned(
  plan: TerraformPlan,
  topology: Topology,
  known: Topology,
  workspace: Workspace,
  drift: readonly ResourceChange[] = [],
): Promise<void> {
  const violations = unchanged(plan.changes, topology, known, drift);
  if (violations.length > 0) throw drifted(violations.map(({ address, what }) => `${address} ${what}`));
  await workspace.apply();
}

function isNothing(actions: readonly string[]): boolean {
  return actions.every((action) => action === "no-op" || action === "read");
}
