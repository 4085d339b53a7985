import { lostWrites, type Seen, seenBetween, staleReads } from "./history.ts";
import type { Rehearsal, StepRun } from "./rehearsal.ts";

/** What clients of the API, and of the Service, saw during a step or an exercise. */
export interface Span {
  readonly step: StepRun;
  readonly seen: Seen;
  readonly service: Seen | undefined;
}

/** What a rehearsal has shown. */
export interface Verdict {
  readonly seen: Seen;
  /** Undefined without workloads. */
  readonly service: Seen | undefined;
  readonly steps: readonly Span[];
  readonly exercises: readonly Span[];
  /** Objects whose creation was acknowledged and that were not there at the end. */
  readonly lost: readonly string[];
  /** Reads that were older than they may be. */
  readonly stale: number;
  /** Nothing was lost, nothing stale was read, each exercise was done, and the cluster came to what its file asks for. */
  readonly passed: boolean;
}

/** Judges a rehearsal. Requests that failed do not fail it: how many a change may cost is for its reader to say. */
export function judge(rehearsal: Rehearsal): Verdict {
  const { requests, from, to, present, arrived, workloads } = rehearsal;
  const lost = lostWrites(requests, present);
  const stale = staleReads(requests).length;
  const exercises = workloads?.exercises ?? [];
  const between = (start: number, end: number) => ({
    seen: seenBetween(requests, start, end),
    service: workloads && seenBetween(workloads.requests, start, end),
  });
  const span = (step: StepRun) => ({ step, ...between(step.from, step.to ?? to) });
  return {
    ...between(from, to),
    steps: rehearsal.steps.map(span),
    exercises: exercises.map(span),
    lost,
    stale,
    passed: lost.length === 0 && stale === 0 && arrived && exercises.every(({ problem }) => problem === null),
  };
}
