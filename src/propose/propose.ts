import { atLeastRevert, planChange, refusedPlan } from "../change/plan-change.ts";
import { leftBehind } from "../change/unreachable-zones.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { hasErrors } from "../cluster/diagnostic.ts";
import type { Objection } from "../cluster/objection.ts";
import { desiredControlPlane } from "../constructs/desired.ts";
import { stackSettings } from "../constructs/synth.ts";
import type { Basis, Plan } from "../plan/plan.ts";
import { type ChangeRequest, deletesCluster, type Evidence, restoresCluster, toReplace } from "../plan/request.ts";
import type { ResourceChange } from "../plan/resource-change.ts";
import type { ChangePlan } from "../plan/step.ts";
import { healthOf, withoutNoSpace } from "../probe/health.ts";
import { withCurrentAgents, withoutLegacyAgents } from "../probe/lagging-agents.ts";
import { livePreflight } from "../probe/live-preflight.ts";
import { missingAddOns } from "../probe/missing-add-ons.ts";
import { missingBackups } from "../probe/missing-backups.ts";
import { missingCharts } from "../probe/missing-charts.ts";
import { missingGrants } from "../probe/missing-grants.ts";
import { missingNodes } from "../probe/missing-nodes.ts";
import { missingOptions } from "../probe/missing-options.ts";
import { upgradeObstacles } from "../probe/upgrade/obstacles.ts";
import type { Snapshot } from "../probe/watch.ts";
import type { Made } from "../topology/made/made.ts";
import type { Topology } from "../topology/topology.ts";
import { clearanceOf } from "./clearance.ts";
import { detailPlan } from "./detail-plan.ts";
import { withKeptValues } from "./kept-values.ts";
import { needsRepair, withinLimits } from "./limits.ts";
import { missingZones } from "./missing-zones.ts";

export interface Proposal {
  readonly spec: ClusterSpec;
  /** Where the cluster stands; null where there is none. */
  readonly observed: Topology | null;
  readonly basis: Basis;
  readonly request?: ChangeRequest | undefined;
  /** What the replicas report; null where nobody has asked them, and all are taken as healthy. */
  readonly snapshot?: Snapshot | null;
  /** The zones that the spec's region has; undefined where GCE was not asked. */
  readonly zones?: readonly string[] | undefined;
  /** What was changed outside Quorate beside the topology, as the changes that set it back. */
  readonly drift?: readonly ResourceChange[];
  /** For a deletion: what add-ons have made; undefined where GCE was not asked. */
  readonly made?: Made | undefined;
  /** For a deletion that keeps the keys: what is left. */
  readonly keys?: Topology | undefined;
  /** For a restore or a recovery: the data that it could start from. */
  readonly evidence?: Evidence | undefined;
  /** What the project objects to in this plan's steps; absent where GCE was not asked. */
  readonly objections?: readonly Objection[];
}

/**
 * The whole plan from where a cluster stands to what its spec asks for. Where its replicas were asked and it is not fit
 * for the first step, the plan is refused. Needs neither Terraform nor credentials.
 */
export function propose(proposal: Proposal): Plan {
  const { spec, observed, basis, request = { kind: "none" }, zones, drift = [], made } = proposal;
  const reports = proposal.snapshot ?? null;
  const defragments = request.kind === "defragment";
  const snapshot = reports && defragments ? withoutNoSpace(reports) : reports;
  const { acceptOutage } = spec.controlPlane;
  const asked: ChangeRequest = deletesCluster(request)
    ? request
    : { acceptOutage, etcdVersion: spec.etcd.version, ...request };
  const health = observed && snapshot && healthOf(observed, snapshot);
  const clearance =
    made && deletesCluster(request) ? clearanceOf(request, made, observed, snapshot, proposal.keys) : undefined;
  const change = planChange(
    observed,
    desiredControlPlane(withKeptValues(spec, observed)),
    asked,
    health,
    drift,
    clearance,
    defragments && reports ? { reports, warnings: [] } : proposal.evidence,
  );
  const missing = zones === undefined || deletesCluster(request) ? [] : missingZones(spec, zones);
  const fit =
    missing.length > 0 ? refusedPlan(spec.name, observed, missing) : fitting(change, observed, snapshot, request);
  const { objections = [] } = proposal;
  const limited = deletesCluster(request) ? fit : withinLimits(fit, { spec, observed, health, request, objections });
  const possible =
    observed !== null && drift.length > 0 && !deletesCluster(request) && !restoresCluster(request)
      ? atLeastRevert(limited, observed, drift)
      : limited;
  const diagnostics = [
    ...possible.diagnostics,
    ...missingGrants(possible, observed, snapshot),
    ...leftBehind(observed),
  ];
  return detailPlan({ ...possible, diagnostics }, observed, stackSettings(spec), basis, drift, clearance?.volumes);
}

function fitting(
  change: ChangePlan,
  observed: Topology | null,
  snapshot: Snapshot | null,
  request: ChangeRequest,
): ChangePlan {
  if (observed === null || snapshot === null || deletesCluster(request)) return change;
  // What a restore replaces needs no leader, and may have alarms.
  if (restoresCluster(request) || observed.restore?.stage === "seeding") return change;
  const problems = livePreflight(change, observed, snapshot, toReplace(request));
  const already = change.diagnostics.filter(({ severity }) => severity === "error");
  if (problems.length > 0) return refusedPlan(change.cluster, observed, [...problems, ...already]);
  const missing = [
    missingAddOns,
    missingBackups,
    missingCharts,
    missingNodes,
    missingOptions,
    upgradeObstacles,
  ].flatMap((find) => find(change, observed, withoutLegacyAgents(change, observed, snapshot)));
  const repairs = needsRepair({ observed, health: healthOf(observed, snapshot), request });
  const held = withCurrentAgents(
    { ...change, diagnostics: [...change.diagnostics, ...missing] },
    observed,
    snapshot,
    repairs,
  );
  return hasErrors(held.diagnostics) ? refusedPlan(change.cluster, observed, held.diagnostics) : held;
}
