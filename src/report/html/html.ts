import { type Diagnostic, hasErrors } from "../../cluster/diagnostic.ts";
import type { Plan } from "../../plan/plan.ts";
import { fleetPhrase } from "../phrase/fleet-phrase.ts";
import { planPhrase } from "../phrase/plan-phrase.ts";
import { headlineOf, type Risk, verdictOf } from "../phrase/risk.ts";
import { diagnosticList } from "./diagnostic-list.ts";
import { html, type Markup } from "./markup.ts";
import { renderPage } from "./page.ts";

/** A plan and its section, for which the plan's resource changes are needed no more. */
export interface PlanPart {
  readonly plan: Plan;
  readonly section: Markup;
}

/**
 * Plans as one HTML file that loads nothing and runs nothing. One plan has the page for itself; several follow a table of all,
 * the greatest risk first. `diagnostics` are of files that have no plan.
 */
export function renderPlanPage(parts: readonly PlanPart[], diagnostics: readonly Diagnostic[]): string {
  const [only] = parts;
  if (only !== undefined && parts.length === 1 && diagnostics.length === 0) {
    return renderPage(headingOf(only.plan), only.section);
  }
  const plans = parts.map(({ plan }) => plan);
  const unplanned = new Set(
    diagnostics.filter(({ severity }) => severity === "error").map(({ position }) => position?.file),
  ).size;
  const refused = plans.filter((plan) => hasErrors(plan.diagnostics)).length;
  const title = fleetPhrase({ plans, total: plans.length + unplanned, stuck: refused + unplanned });
  const ranked = parts
    .map((part) => ({ ...part, verdict: verdictOf(part.plan) }))
    .toSorted((a, b) => levels.indexOf(a.verdict.level) - levels.indexOf(b.verdict.level))
    .map((part, at) => ({ ...part, id: `cluster-${at + 1}` }));
  return renderPage(
    title,
    diagnosticList(diagnostics),
    html`<div class="wide"><table>
<thead><tr><th>Cluster</th><th>Change</th><th>Risk</th></tr></thead>
<tbody>
${ranked.map(row)}</tbody>
</table></div>
`,
    ...ranked
      .filter(({ plan }) => hasSection(plan))
      .map(({ plan, section, id }) => html`<h2 id="${id}">${headingOf(plan)}</h2>\n${section}`),
  );
}

const levels: readonly Risk["level"][] = ["danger", "caution", "good"];

function row({ plan, verdict, id }: PlanPart & { readonly verdict: Risk; readonly id: string }): Markup {
  const name = hasSection(plan) ? html`<a href="#${id}">${plan.cluster}</a>` : html`${plan.cluster}`;
  const risk = plan.steps.length === 0 ? "" : verdict.text;
  return html`<tr><td>${name}</td><td>${planPhrase(plan)}</td><td class="${verdict.level}">${risk}</td></tr>
`;
}

/** Whether there is more to say of a plan than that nothing changes. */
function hasSection({ steps, diagnostics }: Plan): boolean {
  return steps.length + diagnostics.length > 0;
}

/** A plan's first line: what happens, and the worst that comes of it. */
export function headingOf(plan: Plan): string {
  return `${plan.cluster}: ${headlineOf(plan)}`;
}
