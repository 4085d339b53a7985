import { type Diagnostic, hasErrors } from "../../cluster/diagnostic.ts";
import type { Plan } from "../../plan/plan.ts";
import { counted, planCountPhrase } from "../phrase/count-phrase.ts";
import { quorumPhrase, zoneLossPhrase } from "../phrase/etcd-phrase.ts";
import { basisPhrase, etcdEnds } from "../phrase/plan-phrase.ts";
import { poolsPhrase } from "../phrase/pool-phrase.ts";
import { headlineOf, planRisks, type Risk, verdictOf } from "../phrase/risk.ts";
import { replacedNames } from "../phrase/transition-phrase.ts";
import { survivesAnyZone } from "../risk/redundancy.ts";
import { capacityPhrase } from "../workers/capacity.ts";
import { differencesPhrase } from "../workers/differences.ts";
import { fitSections, type Section } from "./budget.ts";
import { codeLink } from "./links.ts";
import { diagnosticSection, sentence } from "./markdown-diagnostics.ts";
import { stepDetails, stepTable } from "./markdown-step.ts";
import { inlineCode, inlineText } from "./markdown-text.ts";
import { diagram } from "./mermaid.ts";

export interface MarkdownOptions {
  /** The whole text is not longer, in bytes and so in characters; 65,536 without it, as much as a comment on GitHub holds. */
  readonly maxCharacters?: number;
  /** Whether to say so where details are left out; true without it. */
  readonly note?: boolean;
  /** Where a browser shows the files of the planned commit. Places in files are links with it. */
  readonly filesUrl?: string | undefined;
}

const MAX_COMMENT = 65_536;
const SHORTENED =
  "> Some details are omitted, because a comment has no space for them. `quorate plan` shows the whole plan.";

/**
 * A plan as a comment on a pull request: the verdict with every risk, diagnostics, a table of the steps, a diagram, the
 * steps' details folded, and the digest. Where room is short, differences go first, then lists of resources, the diagram and
 * the table; verdict and digest always stand, and fit into 4,000 characters.
 */
export function renderMarkdown(plan: Plan, options: MarkdownOptions = {}): string {
  const limit = options.maxCharacters ?? MAX_COMMENT;
  const whole = sectionsOf(plan, options);
  const { text, shortened } = fitSections(whole, limit - 1);
  if (!shortened || options.note === false) return `${text}\n`;
  const note: Section = { priority: 0, variants: [SHORTENED] };
  return `${fitSections([...whole.slice(0, 1), note, ...whole.slice(1)], limit - 1).text}\n`;
}

/** Findings about files that have no plan, as a list; empty without any. As long as a comment holds at most. */
export function renderMarkdownDiagnostics(diagnostics: readonly Diagnostic[], filesUrl?: string): string {
  if (diagnostics.length === 0) return "";
  return `${fitSections([diagnosticSection(diagnostics, filesUrl)], MAX_COMMENT - 1).text}\n`;
}

function sectionsOf(plan: Plan, { filesUrl }: MarkdownOptions): readonly Section[] {
  const { steps } = plan;
  const verdict: Section = { priority: 0, required: true, variants: [verdictText(plan)] };
  const risks = planRisks(plan).map(({ code }) => code);
  const others = plan.diagnostics.filter(({ code }) => !risks.some((risk) => risk === code));
  const diagnostics = others.length === 0 ? [] : [diagnosticSection(others, filesUrl)];
  if (hasErrors(plan.diagnostics)) return [verdict, ...diagnostics];
  const foot: Section = { priority: 0, required: true, variants: [`<sub>Plan ${inlineCode(plan.digest)}</sub>`] };
  if (steps.length === 0) return [verdict, ...diagnostics, foot];
  const picture = diagram(plan.from, plan.to, new Set(replacedNames(steps)));
  return [
    verdict,
    ...diagnostics,
    { priority: 2, variants: [steps.length, 20, 5].map((rows) => stepTable(steps, rows)) },
    ...(picture === undefined ? [] : [{ priority: 3, variants: [picture] }]),
    ...stepDetails(steps, 4),
    foot,
  ];
}

/** The colour of GitHub's alert box. */
const alerts = { good: "TIP", caution: "WARNING", danger: "CAUTION" } satisfies Record<Risk["level"], string>;

function verdictText(plan: Plan): string {
  const verdict = verdictOf(plan);
  const [, ...risks] = planRisks(plan);
  const facts = [...risks.map((risk) => `- ${riskText(risk)}`), ...standing(plan)];
  const lines = [emphasized(verdict), ...(facts.length === 0 ? [] : ["", ...facts])];
  const alert = [`[!${alerts[verdict.level]}]`, ...lines].map((line) => `> ${line}`.trimEnd()).join("\n");
  return `### ${inlineText(plan.cluster)}: ${inlineText(headlineOf(plan))}\n\n${alert}`;
}

/** The verdict in bold type, up to what explains it. */
function emphasized(risk: Risk): string {
  const [, what = risk.text, why = ""] = /^(.*?)(: .*)$/s.exec(risk.text) ?? [];
  return `**${inlineText(what)}**${riskText({ ...risk, text: why })}`;
}

function riskText({ text, code, remedy }: Risk): string {
  const more = code === undefined ? "" : ` (${codeLink(code)})`;
  return `${inlineText(text)}${more}${remedy === undefined ? "" : `. ${sentence(remedy)}`}`;
}

/** How the cluster stands before and after, what is done for that, and how far the plan can be trusted. */
function standing(plan: Plan): readonly string[] {
  if (hasErrors(plan.diagnostics)) return [];
  const { verdict, steps, basis } = plan;
  const { kind, level } = verdictOf(plan);
  // The verdict has said it.
  const areZonesSaid = kind === "availability" || (level === "good" && steps.length > 0 && survivesAnyZone(plan.to));
  const after = quorumPhrase(verdict);
  const before = steps.length === 0 ? after : quorumPhrase(etcdEnds(plan).before);
  const line = (label: string, text: string): string[] => (text === "" ? [] : [`- **${label}**: ${inlineText(text)}`]);
  return [
    `- **etcd**: ${before === after ? after : `${before} → **${after}**`}`,
    ...(verdict === null || areZonesSaid ? [] : [`- **Zones**: ${inlineText(zoneLossPhrase(verdict.zoneLoss))}`]),
    ...line("Pools", poolsPhrase(plan.from, plan.to)),
    ...line("Replaced", differencesPhrase(plan)),
    ...line("Workers", capacityPhrase(plan)),
    ...(steps.length === 0 ? [] : [`- **Plan**: ${planCountPhrase(plan)}, in ${counted(steps.length, "step")}`]),
    `- **Basis**: ${basisPhrase(basis)}`,
  ];
}
