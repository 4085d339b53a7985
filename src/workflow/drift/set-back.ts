import type { DetailedStep } from "../../plan/plan.ts";
import { driftLines } from "../../report/phrase/drift-phrase.ts";
import type { Topology } from "../../topology/topology.ts";
import { announceToAll } from "../apply-reviewed.ts";
import { RunError } from "../run-error.ts";
import type { Workspace } from "../workspace.ts";
import { driftOf } from "./drift.ts";
import { narrowed } from "./opened-rules.ts";
import { unchanged } from "./unchanged.ts";

/**
 * Finishes a step that sets drift back: applies a second time if the provider needs that, and checks the result. Throws a RunError
 * that names each attribute which differs again.
 */
export async function confirmSetBack(step: DetailedStep, topology: Topology, workspace: Workspace): Promise<void> {
  if (!(await announceToAll(topology, workspace, step.changes))) return;
  const { changes: planned } = await workspace.plan(topology);
  const addresses = unchanged(planned, topology, topology).map(({ address }) => address);
  if (addresses.length === 0) return;
  const left = planned.filter(({ address }) => addresses.includes(address));
  const { changes, lasting } = driftOf(narrowed(left, workspace.configuration(topology)));
  throw new RunError(
    "drift",
    `Step ${step.id} was applied twice, but the drift keeps coming back`,
    "Look in Cloud Audit Logs for a policy or controller that changes these attributes, and exempt the cluster from it. If there is none, the provider and GCE disagree: set another spec.terraform.googleProviderVersion, and report it",
    [...lasting, ...changes.flatMap(driftLines)],
  );
}
