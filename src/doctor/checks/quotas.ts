import type { Answers } from "../answers.ts";
import { type Finding, missing, ok, unknown } from "../finding.ts";
import { enableApis, raiseQuota } from "../gcloud.ts";
import { quotaNeeds } from "../quota-needs.ts";
import type { Subject } from "../subject.ts";

/** The project's quotas have room for what the file adds. */
export function quotas({ spec }: Subject, answers: Answers): readonly Finding[] {
  const { quotas } = answers;
  if ("refused" in quotas) return [unknown("quotas", quotas.refused)];
  const findings = quotaNeeds(spec, answers).flatMap(({ metric, regional, amount }): Finding[] => {
    const region = regional ? spec.region : null;
    const quota = quotas.value.find((each) => each.metric === metric && each.region === region);
    const where = region ?? "all regions together";
    // Newer machine series have quotas that Compute Engine does not list here.
    if (quota === undefined)
      return [
        unknown(`quota ${metric}`, {
          reason: `Google reports no limit for ${where}; ${amount} are needed`,
          apiOff: false,
        }),
      ];
    const { limit, usage } = quota;
    if (usage + amount <= limit) return [];
    const says = `${metric} in ${where}: ${amount} are needed, and ${Math.max(0, limit - usage)} of ${limit} are free`;
    const raise = raiseQuota(spec.project, metric, region, usage + amount);
    return [missing("quota", says, [enableApis(spec.project, ["cloudquotas.googleapis.com"]), raise])];
  });
  return findings.length > 0 ? findings : [ok("quotas", `sufficient for the cluster in ${spec.region}`)];
}
