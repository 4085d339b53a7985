import { hasErrors } from "../../cluster/diagnostic.ts";
import type { Plan } from "../../plan/plan.ts";
import { counted, planCountPhrase } from "../phrase/count-phrase.ts";
import { basisPhrase, etcdStandingPhrase, projectPhrase, zonesStandingPhrase } from "../phrase/plan-phrase.ts";
import { planRisks, type Risk, verdictOf } from "../phrase/risk.ts";
import { replacedNames } from "../phrase/transition-phrase.ts";
import { capacityPhrase } from "../workers/capacity.ts";
import { differencesPhrase } from "../workers/differences.ts";
import { codeLink, diagnosticList, sentence } from "./diagnostic-list.ts";
import { factList } from "./facts.ts";
import { html, type Markup } from "./markup.ts";
import { scenes } from "./scene.ts";
import { stepDetails } from "./step-details.ts";

/**
 * All of a plan but its headline: the verdict with every risk, diagnostics, how the cluster stands, its zones before and after,
 * and the steps to unfold. `cloud` is the one that was asked, as the output names it.
 */
export function planSection(plan: Plan, cloud?: string): Markup {
  const { steps, diagnostics, digest } = plan;
  const risks = planRisks(plan);
  const others = diagnostics.filter(({ code }) => !risks.some((risk) => risk.code === code));
  const findings = html`${verdict(verdictOf(plan), risks.slice(1))}
${diagnosticList(others)}`;
  if (hasErrors(diagnostics)) return findings;
  return html`${findings}
${factList([
  ["etcd", etcdStandingPhrase(plan)],
  ["zones", zonesStandingPhrase(plan)],
  ["replaced", differencesPhrase(plan)],
  ["workers", capacityPhrase(plan)],
  ["plan", steps.length === 0 ? "" : `${planCountPhrase(plan)}, in ${counted(steps.length, "step")}`],
  ["project", projectPhrase(plan, cloud)],
  ["basis", basisPhrase(plan.basis)],
])}
${steps.length === 0 ? [] : [scenes(plan.from, plan.to, new Set(replacedNames(steps)))]}
<ol class="steps">
${steps.map(stepDetails)}</ol>
<p class="quiet"><code>${digest}</code></p>
`;
}

function verdict(worst: Risk, others: readonly Risk[]): Markup {
  const rest = others.length === 0 ? html`` : html`<ul>${others.map((risk) => html`<li>${riskText(risk)}</li>`)}</ul>`;
  return html`<div class="verdict ${worst.level}"><div class="label">${riskText(worst)}</div>${rest}</div>`;
}

function riskText({ text, code, remedy = "" }: Risk): Markup {
  return code === undefined ? html`${sentence(text)}` : html`${text} (${codeLink(code)}). ${sentence(remedy)}`;
}
