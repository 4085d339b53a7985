import { type Diagnostic, hasErrors } from "../cluster/diagnostic.ts";
import { quotaText } from "../cluster/file/monitoring/quota.ts";
import { refusal } from "../plan/refusal.ts";
import { type ChangePlan, traits } from "../plan/step.ts";
import { allInstances, instanceNames } from "../topology/fleet.ts";
import type { StatusReport } from "../topology/status-report.ts";
import type { Topology } from "../topology/topology.ts";
import type { Snapshot } from "./watch.ts";

/**
 * Why a plan may not begin on the live cluster as it reports itself: what the first gate would ask, as far as waiting
 * cannot help. Empty where it may. What is wrong with the subject of the first step, or of the request, is no reason:
 * the plan is there to put that right. What can pass by itself, such as a replica that is still joining, is left to the
 * gates. A plan that is refused already reports it too, because it may be the cause.
 */
export function livePreflight(
  { steps, diagnostics }: ChangePlan,
  topology: Topology,
  snapshot: Snapshot,
  requested: string | undefined,
): Diagnostic[] {
  const first = steps.find((step) => step.gates.length > 0 && !traits(step).updatesAgent);
  const asks = hasErrors(diagnostics) || first?.gates.some(({ when }) => when === "before") === true;
  // A cluster that is being created has no leader yet, and its replicas join without having been named.
  if (!asks || topology.secretAccess === "write") return [];
  const subjects = [first?.subject, requested];
  const reports = topology.members.flatMap((name) => snapshot.get(name) ?? []);
  return [
    ...unknownMembers(topology, reports, subjects),
    ...alarms(reports, subjects),
    ...overQuota(topology, steps.at(-1)?.after ?? topology, reports),
    // A plain `terraform apply` ends before etcd has started: the gates wait for that.
    ...(topology.secretAccess === "handover" ? [] : leaderless(topology, reports)),
  ];
}

type Subjects = readonly (string | undefined)[];

function unknownMembers(topology: Topology, reports: readonly StatusReport[], subjects: Subjects): Diagnostic[] {
  const { members, remove } = topology;
  const known = new Set([...members, ...remove, ...instanceNames(topology), ...subjects]);
  const seen = new Set(reports.flatMap(({ voters, learners }) => [...voters, ...learners]));
  // A learner that has not started has no name yet; it joins, or its leader removes it.
  const unknown = [...seen].filter((name) => name !== "" && !known.has(name)).sort();
  if (unknown.length === 0) return [];
  const one = unknown.length === 1;
  return [
    refusal(
      "Q080",
      `etcd has ${one ? "an unknown member" : "unknown members"}: ${unknown.join(", ")}`,
      `Find out what ${one ? "it is" : "they are"}, and remove ${one ? "it" : "them"} with \`etcdctl member remove\`. Quorate never removes unknown members`,
    ).refused,
  ];
}

function alarms(reports: readonly StatusReport[], subjects: Subjects): Diagnostic[] {
  const raised = reports
    .filter(({ name }) => !subjects.includes(name))
    .flatMap(({ name, alarms }) => alarms.map((alarm) => `${alarm} on ${name}`));
  if (raised.length === 0) return [];
  return [
    refusal(
      "Q081",
      `etcd has an active alarm: ${raised.join(", ")}`,
      "NOSPACE: run `quorate defragment`; CORRUPT: replace that replica first",
    ).refused,
  ];
}

/** A member that starts with a quota below its size raises NOSPACE at once. */
function overQuota(before: Topology, after: Topology, reports: readonly StatusReport[]): Diagnostic[] {
  const had = new Map(allInstances(before).map(({ name, etcdQuota }) => [name, etcdQuota]));
  const quota = allInstances(after).find(({ name, etcdQuota }) => etcdQuota !== had.get(name))?.etcdQuota;
  const size = Math.max(0, ...reports.map(({ dataBytes }) => dataBytes ?? 0));
  if (quota === undefined || size < quota) return [];
  const message = `etcd's database has ${quotaText(size)}, which a quota of ${quotaText(quota)} does not hold`;
  const remedy = "Choose a higher quota, or shrink the database first with `quorate defragment`";
  return [refusal("Q147", message, remedy, ["spec", "etcd", "quota"]).refused];
}

/** Where a replica is silent it may lead, or an election may be under way: the gates wait for that. */
function leaderless({ members }: Topology, reports: readonly StatusReport[]): Diagnostic[] {
  const silent = reports.length < members.length;
  if (silent || members.length === 0 || reports.some(({ role }) => role === "leader")) return [];
  return [
    refusal(
      "Q082",
      `etcd has no leader, although ${members.length === 1 ? "its member reports" : `all ${members.length} members report`}`,
      "Check `quorate status` and the serial consoles. Make sure that the replicas can reach each other on port 2380",
    ).refused,
  ];
}
