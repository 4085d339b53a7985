import type { ClusterSpec } from "../../cluster/cluster-spec.ts";
import { desiredTopology } from "../../topology/desired.ts";
import type { Answers, CapacityAnswers } from "../answers.ts";
import { type Finding, missing, ok, unknown } from "../finding.ts";
import { enableApis, raiseQuota } from "../gcloud.ts";
import { machinesOf, placeOf } from "../machines.ts";
import { addressesOf, allRegions, gpus, type QuotaNeeds, quotaNeeds } from "../quota-needs.ts";
import type { Subject } from "../subject.ts";

/** Checks that the project's quotas have room for the instances and nodes of the file that do not exist yet. */
export function quotas({ spec }: Subject, answers: Answers): readonly Finding[] {
  const machines = machinesOf(desiredTopology(spec, ""));
  const needs = quotaNeeds(machines, undefined, answers);
  if ("value" in answers.instances && answers.instances.value.length === 0)
    needs.set("STATIC_ADDRESSES", addressesOf(spec));
  const findings = quotaFindings(spec, needs, answers);
  // Without the CPUs of every type, nobody knows whether there is room. The check of machine types says why.
  const isCounted = machines.every((each) => Object(answers.machineTypes[placeOf(each)]).value !== undefined);
  if (findings.length > 0 || !isCounted) return findings;
  const autoscaled = machines.some((each) => each.autoscaled) ? ", with autoscaled pools at their minimum" : "";
  return [ok("quotas", `sufficient for the cluster in ${spec.region}${autoscaled}`)];
}

/** Returns the quotas that are too low for these needs, and those that could not be checked. */
export function quotaFindings(spec: ClusterSpec, needs: QuotaNeeds, answers: CapacityAnswers): readonly Finding[] {
  const { quotas, instances, nodes } = answers;
  if ("refused" in quotas) return [unknown("quotas", quotas.refused)];
  for (const existing of [instances, nodes])
    if (existing && "refused" in existing) return [unknown("quotas", existing.refused)];
  return [...needs].flatMap(([metric, amount]): Finding[] => {
    if (amount <= 0) return [];
    const unchecked = (reason: string) => [unknown(`quota ${metric}`, { reason, apiOff: false })];
    if (metric === gpus) return unchecked("Quorate does not count GPUs, and new projects have no quota for them");
    const region = metric === allRegions ? null : spec.region;
    const quota = quotas.value.find((each) => each.metric === metric && each.region === region);
    const where = region ?? "all regions together";
    // Newer machine series have quotas that Compute Engine does not list here.
    if (quota === undefined) return unchecked(`Google reports no limit for ${where}; ${amount} are needed`);
    const { limit, usage } = quota;
    // Google writes -1 for a quota without a limit.
    if (limit < 0 || usage + amount <= limit) return [];
    const says = `${metric} in ${where}: ${amount} are needed, and ${Math.max(0, limit - usage)} of ${limit} are free`;
    const raise = raiseQuota(spec.project, metric, region, usage + amount);
    return [missing("quota", says, [enableApis(spec.project, ["cloudquotas.googleapis.com"]), raise])];
  });
}
