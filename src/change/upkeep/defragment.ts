import { defaultQuota } from "../../cluster/file/monitoring/quota.ts";
import type { Gate } from "../../plan/gate.ts";
import type { Health } from "../../plan/health.ts";
import { type Refusal, refusal } from "../../plan/refusal.ts";
import type { Defragmentation } from "../../plan/request.ts";
import type { EndpointEffect } from "../../plan/step.ts";
import { allInstances, changed, voting } from "../../topology/fleet.ts";
import type { StatusReport } from "../../topology/status-report.ts";
import type { Instance, Topology } from "../../topology/topology.ts";
import { drain, endpointSteps } from "../endpoint/endpoint-steps.ts";
import { healthyMembers, othersDecide, type Proposal, readyChecks, type Situation } from "../situation.ts";
import { quotaGates, quotaTitle } from "./quota.ts";

/**
 * Returns the steps that defragment each healthy member of etcd, the leader last. A replica is drained first, unless NOSPACE has
 * stopped all writes: then speed matters more, and a member gets the higher quota of `desired` instead, if that has one. Nothing else
 * of the cluster file is applied. `health` must not count that alarm.
 */
export function defragment(
  observed: Topology | null,
  desired: Topology,
  { acceptOutage = false }: Defragmentation,
  health: Health,
  reports: ReadonlyMap<string, StatusReport>,
): readonly Proposal[] | Refusal {
  if (observed === null || observed.members.length === 0)
    return refusal("Q146", "There is no etcd to defragment", "Create the cluster with `quorate apply`");
  const fleet = voting(observed);
  const at = (current: Topology): Situation => ({ current, target: current, health, acceptOutage });
  const healthy = healthyMembers(at(observed));
  const members = fleet.of(observed).filter(({ name }) => healthy.includes(name));
  const isFull = [...reports.values()].some(({ alarms }) => alarms.includes("NOSPACE"));
  const refused = obstacle(at(observed), members, reports, isFull);
  if (refused !== undefined) return refused;

  // A replica that an interrupted run has drained goes first, so that no two are out at once.
  const isOut = (each: Instance) => fleet.serves && !endpointSteps(observed).reaches(observed.endpoint, each);
  const rank = (each: Instance) => (isOut(each) ? 0 : reports.get(each.name)?.role === "leader" ? 2 : 1);
  const quota = voting(desired).of(desired)[0]?.etcdQuota ?? defaultQuota;
  const steps: Proposal[] = [];
  const now = () => at(steps.at(-1)?.after ?? observed);
  const take = (step: Proposal | undefined) => step && steps.push(step);
  for (const member of members.toSorted((a, b) => rank(a) - rank(b))) {
    if (!isFull) take(drain(now(), fleet, member));
    const raises = isFull && quota > (member.etcdQuota ?? defaultQuota);
    take(raises ? raiseQuota(now(), member, quota) : defragmentMember(now(), member, isFull));
    take(endpointSteps(observed).admit?.(now()));
  }
  if (healthy.length < observed.members.length) return steps;
  // The leader disarms NOSPACE by itself.
  const end: Gate = { when: "after", check: "etcd-healthy", subject: observed.settings.name };
  return steps.map((step) => (step === steps.at(-1) ? { ...step, gates: [...(step.gates ?? []), end] } : step));
}

function obstacle(
  situation: Situation,
  members: readonly Instance[],
  reports: ReadonlyMap<string, StatusReport>,
  isFull: boolean,
): Refusal | undefined {
  const { current } = situation;
  const isChanging =
    current.restore !== undefined ||
    current.secretAccess === "write" ||
    current.remove.length > 0 ||
    allInstances(current).some(({ markedForReplacement }) => markedForReplacement);
  // With NOSPACE, the change could not be finished first.
  if (isChanging && !isFull)
    return refusal("Q146", "etcd cannot be defragmented during another change", "Finish it with `quorate apply`");
  const old = members.find(({ name }) => reports.has(name) && reports.get(name)?.defragmentation === undefined);
  if (old !== undefined)
    return refusal("Q150", `The agent of ${old.name} cannot defragment etcd`, "Update it with `quorate apply`");
  const down = current.members.filter((name) => members.every((member) => member.name !== name));
  const stops = members.some(({ name }) => !othersDecide(situation, name));
  if (members.length === 0 || (stops && !isFull && down.length > 0))
    return refusal(
      "Q053",
      `etcd cannot be defragmented while ${down.join(", ")} is not healthy: the others would not be a quorum`,
      `Repair or replace ${down.join(", ")} first`,
    );
  if (!stops || isFull || situation.acceptOutage) return undefined;
  return refusal(
    "Q057",
    `Defragmenting pauses a cluster of ${members.length === 1 ? "one voter" : "two voters"}`,
    "Set spec.controlPlane.acceptOutage to true, or grow the cluster to three voters first",
  );
}

function defragmentMember(situation: Situation, member: Instance, isFull: boolean): Proposal {
  const { current } = situation;
  const { name } = member;
  const fleet = voting(current);
  const released = fleet.serves && !isFull ? endpointSteps(current).released(current, name) : [];
  return {
    kind: "defragment",
    subject: name,
    title: `${isFull ? "Compact and defragment" : "Defragment"} etcd on ${name}`,
    before: current,
    after: changed(current, fleet, name, { defragmentation: (member.defragmentation ?? 0) + 1 }),
    endpoint: effect(situation, member, isFull),
    gates: [
      ...gates("before", name, released),
      ...mayPause(situation, name),
      ...gates("after", name, ["defragmented", "member-votes"]),
    ],
  };
}

function raiseQuota(situation: Situation, member: Instance, etcdQuota: number): Proposal {
  const { current } = situation;
  const { name } = member;
  const fleet = voting(current);
  const raised = { ...member, etcdQuota };
  const interruption = othersDecide(situation, name) ? "brief" : "outage";
  return {
    kind: "raise-quota",
    subject: name,
    title: quotaTitle(member, raised) ?? "",
    before: current,
    after: changed(current, fleet, name, raised),
    endpoint: { interruption, reason: "requests that reach a member fail while it restarts" },
    gates: [
      ...quotaGates(situation, member, raised),
      ...mayPause(situation, name),
      ...gates("after", name, readyChecks(fleet)),
    ],
  };
}

function mayPause(situation: Situation, name: string): Gate[] {
  return gates("before", name, [
    "none-defragmenting",
    ...(othersDecide(situation, name) ? ["quorum-while-down" as const] : []),
  ]);
}

function gates(when: Gate["when"], subject: string, checks: readonly Gate["check"][]): Gate[] {
  return checks.map((check) => ({ when, check, subject }));
}

function effect(situation: Situation, member: Instance, isFull: boolean): EndpointEffect {
  const { current } = situation;
  if (!othersDecide(situation, member.name))
    return { interruption: "outage", reason: `the API pauses while ${member.name} is defragmented` };
  if (voting(current).serves && !isFull) return endpointSteps(current).whileDown(current.endpoint, member);
  return { interruption: "brief", reason: "requests that reach a member wait while it is defragmented" };
}
