import type { Seen } from "./history.ts";
import type { Rehearsal } from "./rehearsal.ts";
import { judge, type Span } from "./verdict.ts";

/** The numbers of the report, for programs. Times are milliseconds since the rehearsal began. */
export function renderRehearsalJson(rehearsal: Rehearsal): string {
  const { cluster, from, to, arrived, leftOut, incidents } = rehearsal;
  const { passed, lost, stale, seen, service, steps, exercises } = judge(rehearsal);
  const span = ({ step, ...during }: Span) => ({
    ...step,
    from: step.from - from,
    to: step.to === null ? null : step.to - from,
    api: numbers(during.seen),
    service: numbers(during.service),
  });
  const document = {
    ...{ cluster, passed, arrived, durationMs: to - from, lostWrites: lost.length, staleReads: stale, leftOut },
    api: numbers(seen),
    service: numbers(service),
    steps: steps.map(span),
    exercises: exercises.map(span),
    incidents: incidents.map(({ at, what }) => ({ at: at - from, what })),
  };
  return `${JSON.stringify(document, null, 2)}\n`;
}

function numbers(seen: Seen | undefined) {
  return seen === undefined ? null : { ...seen, failed: seen.failed.length };
}
