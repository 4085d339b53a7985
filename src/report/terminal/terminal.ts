import { hasErrors } from "../../cluster/diagnostic.ts";
import { printable } from "../../cluster/printable.ts";
import type { DetailedStep, Plan } from "../../plan/plan.ts";
import { traits } from "../../plan/step.ts";
import { stepLines } from "../diff/step-diff.ts";
import { type Palette, palette } from "../palette.ts";
import { countActions, counted, planCountPhrase, shortCountPhrase } from "../phrase/count-phrase.ts";
import { driftLines } from "../phrase/drift-phrase.ts";
import { etcdChangePhrase } from "../phrase/etcd-phrase.ts";
import { gatesPhrase } from "../phrase/gate-phrase.ts";
import {
  basisPhrase,
  etcdStandingPhrase,
  interruptionPhrase,
  projectPhrase,
  zonesStandingPhrase,
} from "../phrase/plan-phrase.ts";
import { headlineOf, planRisks, type Risk, verdictOf } from "../phrase/risk.ts";
import { capacityPhrase } from "../workers/capacity.ts";
import { differencesPhrase } from "../workers/differences.ts";
import { changeBlock } from "./change-block.ts";
import { renderDiagnostics } from "./diagnostic-box.ts";
import { fact, type Pen, plain } from "./fact.ts";
import { levelTints } from "./level-tints.ts";
import { renderTransition, type TerminalOptions } from "./topology-picture.ts";
import { wrap } from "./wrap.ts";

export interface PlanOptions extends TerminalOptions {
  /** Texts of the files that diagnostics point into, by their names. */
  readonly sources?: ReadonlyMap<string, string>;
  /** The gates and the resource changes of each step, too. */
  readonly details?: boolean;
  /** Which cloud was asked, as the output names it. A plan from files alone has asked none. */
  readonly cloud?: string;
}

const mostDriftLines = 8;

/**
 * A plan for a terminal, with what matters most at the end, where people look when it is printed: the topology before and
 * after, the steps, warnings, how the cluster stands afterwards, and the verdict. Ends with a line end.
 */
export function renderTerminal(plan: Plan, options: PlanOptions): string {
  const pen: Pen = { paint: palette(options.color), width: options.width };
  const { paint } = pen;
  const headline = lines(wrap(printable(`${plan.cluster}: ${headlineOf(plan)}`), options.width).map(paint.bold));
  const announced = planRisks(plan).map(({ code }) => code);
  const diagnostics = renderDiagnostics(
    plan.diagnostics.filter(({ code }) => !announced.some((each) => each === code)),
    options,
  );
  const verdict = verdictLines(plan, pen);
  if (hasErrors(plan.diagnostics)) return sections([headline, diagnostics, verdict]);
  if (plan.steps.length === 0) return sections([headline + standing(plan, options, pen), diagnostics, verdict]);
  return sections([
    headline,
    renderTransition(plan.from, plan.to, options),
    overview(plan.steps, pen),
    ...(options.details ? plan.steps.map((step) => stepSection(step, plan.steps.length, pen)) : []),
    diagnostics,
    standing(plan, options, pen),
    count(plan, options, pen),
    verdict,
  ]);
}

/** The steps in their order, each with what it does to etcd and to clients, if anything. */
function overview(steps: readonly DetailedStep[], pen: Pen): string {
  const { paint, width } = pen;
  const margin = " ".repeat(`${steps.length}. `.length + 4);
  const under = (text: string, tint: (text: string) => string = paint.dim) =>
    wrap(printable(text), width - margin.length - 2).map((line) => `${margin}  ${tint(line)}`);
  return lines([
    `  ${paint.bold("Steps")}`,
    ...steps.flatMap((step) => {
      const number = `${step.id}. `.padStart(margin.length);
      const title = wrap(printable(step.title), width - margin.length);
      const { before, after } = step.etcd;
      return [
        ...title.map((line, at) => `${at === 0 ? number : margin}${line}`),
        ...(traits(step).reverts ? driftOf(step).flatMap((line) => under(line)) : []),
        ...(before.voters === after.voters || before.voters * after.voters === 0
          ? []
          : under(`etcd: ${etcdChangePhrase(before, after)}`)),
        ...(step.endpoint.interruption === "none"
          ? []
          : under(interruptionPhrase({ ...step.endpoint, reason: "" }), interruptionTint(step, paint))),
      ];
    }),
  ]);
}

function driftOf({ changes }: DetailedStep): readonly string[] {
  const all = changes.flatMap(driftLines);
  const more = all.length - mostDriftLines;
  return more > 0 ? [...all.slice(0, mostDriftLines), `and ${more} more`] : all;
}

/** How the cluster stands before and after, where it is, and what is known of it. */
function standing(plan: Plan, { cloud }: PlanOptions, pen: Pen): string {
  const fatal = Object.values(plan.verdict?.zoneLoss ?? {}).some((loss) => loss !== "survives");
  const optional = (label: string, text: string): readonly string[] => (text === "" ? [] : fact(label, text, pen));
  return lines([
    ...fact("etcd", etcdStandingPhrase(plan), pen),
    ...fact("zones", zonesStandingPhrase(plan), pen, fatal ? pen.paint.yellow : plain),
    ...optional("replaced", differencesPhrase(plan)),
    ...optional("workers", capacityPhrase(plan)),
    ...fact("project", projectPhrase(plan, cloud), pen),
    ...fact("basis", basisPhrase(plan.basis), pen),
  ]);
}

function stepSection(step: DetailedStep, total: number, pen: Pen): string {
  const { paint } = pen;
  const before = gatesPhrase(step.gates, "before");
  const after = gatesPhrase(step.gates, "after");
  const head = lines([
    `${paint.bold(printable(`Step ${step.id} of ${total}: ${step.title}`))}  ${paint.dim(`(${shortCountPhrase(countActions(step.changes))})`)}`,
    ...fact("etcd", etcdChangePhrase(step.etcd.before, step.etcd.after), pen),
    ...(step.endpoint.interruption === "none"
      ? []
      : fact("endpoint", interruptionPhrase(step.endpoint), pen, interruptionTint(step, paint))),
    ...(before === "" ? [] : fact("starts if", before, pen)),
    ...(after === "" ? [] : fact("done when", after, pen)),
  ]);
  return sections([head, ...stepLines(step.changes).map((shown) => changeBlock(shown, paint))]);
}

function count(plan: Plan, { details }: PlanOptions, { paint, width }: Pen): string {
  const { summary, digest } = plan;
  const words = `${paint.bold("Plan:")} ${planCountPhrase(plan)}, in ${counted(summary.steps, "step")}.`;
  const text = details ? words : `${words} ${paint.dim("--details shows them.")}`;
  return lines([...wrap(text, width), paint.dim(printable(digest))]);
}

/** All that a reviewer must know (R18). The worst comes last, next to the question whether to go on. */
function verdictLines(plan: Plan, { paint, width }: Pen): string {
  const verdict = verdictOf(plan);
  const others = planRisks(plan).filter(({ text }) => text !== verdict.text);
  const shown = ({ level, text, code, remedy }: Risk, weight: (text: string) => string) => {
    const sentence = code === undefined ? `${text}.` : `${text} (${code}). ${remedy}.`;
    const sign = level === "good" ? "✓" : "!";
    return wrap(printable(sentence), width - 2).map((line, at) =>
      paint[levelTints[level]](`${at === 0 ? sign : " "} ${weight(line)}`),
    );
  };
  return lines([...others.toReversed().flatMap((risk) => shown(risk, plain)), ...shown(verdict, paint.bold)]);
}

function interruptionTint({ endpoint }: DetailedStep, paint: Palette): (text: string) => string {
  return endpoint.interruption === "outage" ? paint.red : paint.yellow;
}

function lines(parts: readonly string[]): string {
  return `${parts.join("\n")}\n`;
}

/** Sections with an empty line between them; each ends with a line end already. */
function sections(parts: readonly string[]): string {
  return parts.filter((part) => part !== "").join("\n");
}
