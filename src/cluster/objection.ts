import type { Problem } from "./problem.ts";
import type { Path } from "./yaml/source.ts";

/** Why a step of a plan would break a limit. If the problem's code is a warning's, the step may still work. */
export interface Objection {
  /** Index of the step that breaks the limit; of several that exceed a capacity, the last. */
  readonly step: number;
  readonly problem: Problem;
  /** The key of the cluster file that asks for it. */
  readonly path?: Path;
  /** True if the limit is a capacity. A repair goes on in spite of it, because it only restores what was there. */
  readonly capacity?: true;
}
