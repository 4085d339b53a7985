import { type Diagnostic, hasErrors } from "../cluster/diagnostic.ts";
import { defaultQuota } from "../cluster/file/monitoring/quota.ts";
import { quorum, tolerance } from "../cluster/quorum.ts";
import type { Health } from "../plan/health.ts";
import { isRefusal } from "../plan/refusal.ts";
import {
  type ChangeRequest,
  type Clearance,
  deletesCluster,
  type Evidence,
  restoresCluster,
  toReplace,
} from "../plan/request.ts";
import type { ResourceChange } from "../plan/resource-change.ts";
import { type ChangePlan, type EtcdState, type Step, traits, type Verdict } from "../plan/step.ts";
import { withOptions } from "../topology/api-server.ts";
import { sameTopology } from "../topology/equal.ts";
import { allInstances, changedAll, type Fleet, fleetWith, instanceNames, serving, voting } from "../topology/fleet.ts";
import { isBegun } from "../topology/observe-begun.ts";
import type { Topology } from "../topology/topology.ts";
import { scalingWhatExists } from "../topology/workloads/autoscaling.ts";
import { keepingRollouts } from "../topology/workloads/rollout.ts";
import { zoneLoss } from "../topology/zone-loss.ts";
import { announce } from "./announce.ts";
import { announceNewInstances } from "./announce-new-instances.ts";
import { clearCreation } from "./clear-creation.ts";
import { deleteCluster } from "./delete-cluster.ts";
import { announceEndpoint } from "./endpoint/endpoint-steps.ts";
import { nextStep } from "./next-step.ts";
import { keptDraining, keptPools } from "./pools.ts";
import { preflight } from "./preflight.ts";
import { gatesOf } from "./required-gates.ts";
import { beginRestore } from "./restore/begin-restore.ts";
import { seedingSteps } from "./restore/restore-steps.ts";
import { letsInAgain, revertDrift } from "./revert-drift.ts";
import { chartGates } from "./settings/charts.ts";
import { keptOutdated } from "./settings/kept-outdated.ts";
import { keptAccess } from "./settings/secret-access.ts";
import { find, healthyMembers, type Proposal } from "./situation.ts";
import { unreachableRefusals, withUnreachable } from "./unreachable-zones.ts";
import { versionRefusals } from "./upgrade/refusals.ts";
import { changesMinor, versionsByNow } from "./upgrade/versions-by-now.ts";
import { defragment } from "./upkeep/defragment.ts";
import { optionsByNow } from "./voters/api-options.ts";
import { etcdServers } from "./voters/etcd-servers.ts";
import { startingFirst } from "./voters/lost-quorum.ts";
import { refusalToReplace, replaceReplica } from "./voters/replace-replica.ts";

/** More steps than any change of seven replicas takes; a plan that needs more is a defect of the planner. */
const mostSteps = 200;

/**
 * The ordered steps from the observed topology (null: no cluster) to the desired one. Pure: the same arguments give the
 * same plan. Planning again from any topology that a step begins or ends with, or that a torn step leaves, arrives at
 * the same end (R11). A change that would break a safety rule gives errors and no steps.
 * `drift` is set back before all else. `clearance` counts only for a deletion, `evidence` for a restore or a defragmentation.
 */
export function planChange(
  observed: Topology | null,
  desired: Topology,
  request: ChangeRequest = { kind: "none" },
  health: Health = null,
  drift: readonly ResourceChange[] = [],
  clearance: Clearance = { volumes: [], diagnostics: [] },
  evidence: Evidence = { reports: new Map(), warnings: [] },
): ChangePlan {
  const cluster = desired.settings.name;
  const first: Seen[] =
    observed === null || drift.length === 0 ? [] : [{ ...revertDrift(observed, deletesCluster(request)), health }];
  if (deletesCluster(request)) {
    if (hasErrors(clearance.diagnostics)) return refusedPlan(cluster, observed, clearance.diagnostics);
    const deletion = deleteCluster(observed, cluster, clearance).map((proposal) => ({ ...proposal, health }));
    return finish(cluster, [...first, ...deletion], null, clearance.diagnostics);
  }
  if (request.kind === "defragment") {
    const steps = defragment(observed, desired, request, health, evidence.reports);
    if ("refused" in steps) return refusedPlan(cluster, observed, [steps.refused]);
    const seen = steps.map((step) => ({ ...step, health }));
    return finish(cluster, [...first, ...seen], steps.at(-1)?.after ?? observed, letsInAgain(drift));
  }
  if (observed !== null) {
    const errors = [
      ...unreachableRefusals(observed, desired),
      ...preflight(observed, desired),
      ...versionRefusals(observed, desired, request),
    ];
    if (errors.length > 0) return refusedPlan(cluster, observed, errors);
  }
  const begun = restoresCluster(request)
    ? beginRestore(observed, desired, request, evidence)
    : replaceReplica(fleetToReplace(observed, desired, request), observed, desired, request, health);
  if (isRefusal(begun)) return refusedPlan(cluster, observed, [begun.refused]);
  const clearing = observed === null ? undefined : clearCreation(observed, desired);
  const opening = [clearing, begun.step].flatMap((step) => (step === undefined ? [] : [{ ...step, health }]));
  const start = begun.step?.after ?? (observed !== null && isBegun(observed) ? null : observed);
  const seeding = seedingSteps(start, desired);
  // A restore's gates prove its seed, and nothing else outlives its fence.
  let known = seeding.length > 0 ? health && {} : health;
  const proposals: Seen[] = [...first, ...opening, ...seeding.map((step) => ({ ...step, health: known }))];
  let current = seeding.at(-1)?.after ?? start;
  while (current === null || !sameTopology(current, inherit(current, desired, known, request.etcdVersion))) {
    const target =
      current === null ? scalingWhatExists(desired, null) : inherit(current, desired, known, request.etcdVersion);
    const next = nextStep({ current, target, health: known, acceptOutage: request.acceptOutage ?? false });
    if (isRefusal(next)) {
      const { refused } =
        (begun.step && seeding.length === 0 ? refusalToReplace(begun.step, health) : undefined) ?? next;
      const context = restoresCluster(request) ? begun.said : [];
      return refusedPlan(cluster, observed, [startingFirst(observed, health, refused), ...context]);
    }
    proposals.push({ ...next, health: known });
    known = forgetOutdated(known, next);
    current = next.after;
    if (proposals.length > mostSteps) throw new Error(`the plan of ${cluster} does not come to an end`);
  }
  return finish(cluster, proposals, current, [...letsInAgain(drift), ...begun.said]);
}

/**
 * The plan; where it is refused, only the step that sets drift back. What refuses the rest may be a consequence of that drift,
 * such as voters that do not reach each other.
 */
export function atLeastRevert(plan: ChangePlan, observed: Topology, drift: readonly ResourceChange[]): ChangePlan {
  const errors = plan.diagnostics.filter(({ severity }) => severity === "error");
  if (errors.length === 0) return plan;
  const waiting = errors.map(
    ({ message }): Diagnostic => ({
      severity: "warning",
      code: "Q085",
      message: `This plan only reverts changes made outside Quorate. The other changes are refused: ${message}`,
      remedy: "Apply this step, then plan again",
    }),
  );
  return finish(plan.cluster, [{ ...revertDrift(observed), health: null }], observed, [
    ...letsInAgain(drift),
    ...waiting,
  ]);
}

/** A proposal, and what is known of health when it begins. */
type Seen = Proposal & { readonly health: Health };

/**
 * What was seen of an instance says nothing about the next one of its name, nor about itself once it was restarted: the
 * gates after that prove that it is healthy.
 */
function forgetOutdated(health: Health, proposal: Proposal): Health {
  if (health === null) return null;
  const { subject, before, after } = proposal;
  const left = namesOf(after);
  const outdated = [
    ...namesOf(before).filter((name) => !left.includes(name)),
    ...(traits(proposal).restarts ? [subject] : []),
  ];
  return Object.fromEntries(Object.entries(health).filter(([name]) => !outdated.includes(name)));
}

function namesOf(topology: Topology | null): readonly string[] {
  return topology === null ? [] : instanceNames(topology);
}

/** Of whom one is to be replaced. */
function fleetToReplace(observed: Topology | null, desired: Topology, request: ChangeRequest): Fleet {
  const name = toReplace(request);
  if (name === undefined) return serving(desired);
  return fleetWith(instanceNames(desired).includes(name) ? desired : (observed ?? desired), name);
}

/** A plan that is refused: no steps, the cluster stays as it is. */
export function refusedPlan(
  cluster: string,
  observed: Topology | null,
  diagnostics: readonly Diagnostic[],
): ChangePlan {
  return { cluster, steps: [], verdict: observed && verdict(observed), diagnostics };
}

/**
 * What the desired topology takes over from replicas that exist: how they were created, etcd's version, and the right of those that
 * may still be joining. A new replica gets the version of the others, even if the default is newer.
 */
function inherit(current: Topology, desired: Topology, health: Health, etcdVersion: string | undefined): Topology {
  const servers = etcdServers(current, desired, health);
  const pools = desired.pools && keptPools(current, desired.pools);
  const kept = {
    ...desired,
    ...keptOutdated(current, desired),
    ...(pools && { pools }),
    ...keptDraining(current, pools ?? []),
    secretAccess: keptAccess(current, health),
  };
  // What lets nodes join stays as long as there are any.
  const keepsAdmission = current.pools !== undefined && desired.pools === undefined;
  const keepsAddOns = keepsAdmission || changesMinor(current, desired);
  // An agent without a quota in its metadata leaves etcd alone, so the way back to the default must name it.
  const hasQuota = allInstances(current).some(({ etcdQuota }) => etcdQuota !== undefined);
  const inherited = changedAll(withUnreachable(kept, current), (instance, fleet) => {
    const there = find(current, fleet, instance.name);
    const addOns = keepsAddOns && fleet.serves ? fleet.of(current)[0]?.addOns : instance.addOns;
    // An interrupted creation may have made the first instance of one fleet only.
    const isFirst = current.secretAccess === "write" && fleet.of(current).length === 0;
    // What an interrupted creation has announced to a replica means nothing as long as there is no etcd.
    const known = voting(current).of(current).length > 0 ? there : undefined;
    const versioned = versionsByNow(current, health, fleet, instance, etcdVersion);
    const { addOns: _, ...bare } = withOptions(versioned, optionsByNow({ current, health }, fleet, instance));
    return {
      ...(fleet.votes && hasQuota && { etcdQuota: defaultQuota }),
      ...bare,
      ...(addOns === undefined ? {} : { addOns }),
      ...(there?.defragmentation && { defragmentation: there.defragmentation }),
      role: there?.role ?? (isFirst ? instance.role : "join"),
      ...(instance.etcdServers && { etcdServers: servers ?? known?.etcdServers ?? instance.etcdServers }),
    };
  });
  return scalingWhatExists(keepingRollouts(inherited, current), current);
}

function finish(
  cluster: string,
  proposals: readonly Seen[],
  final: Topology | null,
  said: readonly Diagnostic[],
): ChangePlan {
  const steps = proposals.map(({ health, ...proposal }, index): Step => {
    const { before, after } = proposal;
    const healthy = health && before && healthyMembers({ current: before, health });
    const closing = index === proposals.length - 1 ? chartGates(proposals[0]?.before ?? null, final) : [];
    return {
      id: index + 1,
      ...proposal,
      gates: [...gatesOf(proposal, health), ...closing],
      etcd: { before: etcdState(before, healthy?.length ?? null), after: etcdState(after, null) },
    };
  });
  return {
    cluster,
    steps,
    verdict: final && verdict(final),
    diagnostics: [...said, ...announceNewInstances(steps), ...announceEndpoint(steps), ...announce(steps)],
  };
}

function etcdState(topology: Topology | null, healthy: number | null): EtcdState {
  const voters = topology?.members.length ?? 0;
  return { voters, quorum: voters === 0 ? 0 : quorum(voters), tolerates: tolerance(voters), healthy };
}

function verdict(topology: Topology): Verdict {
  const voters = topology.members.length;
  return { voters, quorum: quorum(voters), tolerates: tolerance(voters), zoneLoss: zoneLoss(topology) };
}
