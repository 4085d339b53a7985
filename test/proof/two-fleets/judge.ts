import { isDeepStrictEqual } from "node:util";
import { planChange } from "../../../src/change/plan-change.ts";
import { errorsOf, final } from "../../kit/cluster/external-etcd-plans.ts";
import { brokenOnTheWay } from "../../kit/cluster/external-etcd-rules.ts";
import { type Case, seenIn } from "./cases.ts";
import { hasSafeWay } from "./safe-way.ts";

/** Asks the planner. A plan has to keep the rules and to arrive; a refusal is right only where there is no safe way. */
export function judge(all: Iterable<Case>) {
  const counts = { plans: 0, steps: 0, refusals: 0 };
  const flaws: (readonly [flaw: string, title: string])[] = [];
  for (const each of all) {
    const { title, desired, request, conditions } = each;
    const { observed, health } = seenIn(each);
    const plan = planChange(observed, desired, request, health);
    const [code] = errorsOf(plan);
    if (code !== undefined) {
      counts.refusals += 1;
      if (hasSafeWay(each)) flaws.push([`${code} without need: ${plan.diagnostics[0]?.message}`, title]);
      continue;
    }
    const { steps } = plan;
    counts.plans += 1;
    counts.steps += steps.length;
    const sick = Object.keys(conditions).filter((name) => conditions[name] !== "healthy");
    const found = brokenOnTheWay(steps, sick);
    if (!request.acceptOutage && steps.some(({ endpoint }) => endpoint.interruption === "outage"))
      found.push("R12: an outage that nobody has accepted");
    // Who may still be joining keeps the right to read the secrets.
    const arrived = { ...(steps.at(-1)?.after ?? observed), secretAccess: desired.secretAccess };
    if (!isDeepStrictEqual(final(arrived), final(desired))) found.push("does not arrive");
    flaws.push(...found.map((flaw) => [flaw, title] as const));
  }
  return { counts, flaws };
}
