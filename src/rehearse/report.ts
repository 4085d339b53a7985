import type { Seen } from "./history.ts";
import type { Rehearsal } from "./rehearsal.ts";
import { judge, type Span } from "./verdict.ts";

/** What a rehearsal has shown, in words. */
export interface Report {
  readonly title: string;
  readonly passed: boolean;
  /** What clients saw in all; `failed` for what makes the rehearsal fail. */
  readonly findings: readonly { readonly text: string; readonly failed: boolean }[];
  /** What they saw in each step and exercise, as a table. */
  readonly columns: readonly string[];
  readonly steps: readonly (readonly string[])[];
  /** What happened, and when. */
  readonly incidents: readonly string[];
}

/** Puts into words what a rehearsal has shown. */
export function reportOf(rehearsal: Rehearsal): Report {
  const { seen, service, steps, exercises, lost, stale, passed } = judge(rehearsal);
  const { cluster, arrived, incidents, from, to, leftOut, workloads } = rehearsal;
  const acknowledged = seen.requests - seen.failed.length;
  const good = (text: string) => ({ text, failed: false });
  const bad = (text: string) => ({ text, failed: true });
  const stuck = workloads?.exercises.find(({ problem }) => problem !== null);
  const row = (prefix: string, { step, seen: api, service: served }: Span) => [
    `${prefix} ${step.title}${step.to === null ? " (not finished)" : ""}`,
    seconds((step.to ?? to) - step.from),
    `${api.failed.length}`,
    seconds(api.longestGapMs),
    `${api.latencyMs.median} ms`,
    `${api.latencyMs.p99} ms`,
    ...(served === undefined ? [] : [`${served.failed.length} of ${served.requests}`, seconds(served.longestGapMs)]),
  ];
  return {
    title: `Rehearsal of ${cluster}: ${passed ? "passed" : "failed"}`,
    passed,
    findings: [
      ...(arrived ? [] : [bad("The cluster did not reach the state in its file.")]),
      good(
        `Clients made ${seen.requests} requests in ${seconds(to - from)}; ${acknowledged} were acknowledged, ${failures(seen)}.`,
      ),
      good(`The longest time without an answer was ${seconds(seen.longestGapMs)}.`),
      lost.length === 0
        ? good("No acknowledged write was lost.")
        : bad(`${lost.length} acknowledged writes were lost, the first of them ${lost[0]}.`),
      stale === 0 ? good("No read was stale (linearizable).") : bad(`${stale} reads were stale.`),
      ...(service === undefined
        ? []
        : [
            good(`The Service got ${service.requests} requests; ${failures(service)}.`),
            good(`The longest time without an answer from the Service was ${seconds(service.longestGapMs)}.`),
            stuck === undefined
              ? good("The deployment scaled, rolled forward and back, and healed after the loss of a node.")
              : bad(`The deployment did not finish "${stuck.title}": ${stuck.problem}.`),
          ]),
      ...leftOut.map((sentence) => good(`${sentence}.`)),
    ],
    columns: [
      ...["Step", "Time", "Failed requests", "Longest gap", "Latency, median", "99 %"],
      ...(service === undefined ? [] : ["Service: failed", "Service: longest gap"]),
    ],
    steps: [
      ...steps.map((span, index) => row(`${index + 1}.`, span)),
      ...exercises.map((span) => row("Deployment:", span)),
    ],
    incidents: incidents.map(({ at, what }) => `${seconds(at - from)}: ${what}`),
  };
}

/** The report as Markdown, which reads as well in a terminal. */
export function renderReport(rehearsal: Rehearsal): string {
  const { title, findings, columns, steps, incidents } = reportOf(rehearsal);
  const row = (cells: readonly string[]) => `| ${cells.join(" | ")} |`;
  return [
    `## ${title}`,
    "",
    ...findings.map(({ text, failed }) => (failed ? `- **${text}**` : `- ${text}`)),
    "",
    row(columns),
    `|${"---|".repeat(columns.length)}`,
    ...steps.map(row),
    ...(incidents.length === 0 ? [] : ["", ...incidents.map((incident) => `- ${incident}`)]),
    "",
  ].join("\n");
}

function failures({ failed, troubleMs }: Seen): string {
  if (failed.length === 0) return "none failed";
  const kinds = new Map<string, number>();
  for (const { error } of failed) kinds.set(String(error), (kinds.get(String(error)) ?? 0) + 1);
  const named = [...kinds].map(([kind, count]) => `${count} ${kind}`).join(", ");
  return `${failed.length} failed within ${seconds(troubleMs)} (${named})`;
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
