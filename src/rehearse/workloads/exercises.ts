import type { ExerciseRun } from "../rehearsal.ts";
import type { Shop, ShopView, Worker } from "./shop.ts";

/** The cluster, as exercises need it. What rejects is tried again. Times are milliseconds. */
export interface Stage {
  apply(shop: Shop): Promise<void>;
  look(): Promise<ShopView>;
  /** The version that the Service has answered last; null if that request failed. */
  answer(): number | null;
  /** Whether a node runs and has a network, which the API learns much later. */
  isUp(node: string): boolean;
  kill(node: Worker): void;
  /** Lets its group make it again. */
  recreate(node: Worker): Promise<void>;
  /** Whether it can become ready: the plan may have deleted it, or its zone may be lost. */
  isExpected(node: Worker): Promise<boolean>;
  now(): number;
  /** Lets a moment pass. Rejects when the rehearsal is given up. */
  pause(): Promise<void>;
}

interface Exercise extends Shop {
  readonly title: string;
  readonly node?: "goes" | "returns";
}

const opening: Exercise = { title: "Start 2 pods", pods: 2, version: 1 };
const round: readonly Exercise[] = [
  { title: "Scale to 12 pods", pods: 12, version: 1 },
  { title: "Scale to 3 pods", pods: 3, version: 1 },
  { title: "Roll to version 2", pods: 3, version: 2 },
  { title: "Roll back", pods: 3, version: 1 },
  { title: "Lose a node and heal", pods: 3, version: 1, node: "goes" },
  { title: "Get the node back", pods: 3, version: 1, node: "returns" },
];

/** Longer than any kind of endpoint takes to find another replica. */
const silenceMs = 60_000;

/** What the deployment goes through during a rehearsal (D11). */
export class Exercises {
  /** Those that have ended. Only the last one can have failed. */
  readonly runs: ExerciseRun[] = [];
  readonly #stage: Stage;
  readonly #patienceMs: number;
  #lost: Worker | undefined;
  #lookedAt = 0;

  constructor(stage: Stage, patienceMs: number) {
    this.#stage = stage;
    this.#patienceMs = patienceMs;
  }

  /** Starts the deployment. */
  open(): Promise<ExerciseRun> {
    return this.#run(opening);
  }

  /** Does each exercise once, and then goes on until it is enough, or one fails. Tells each at its end. */
  async repeat(isEnough: () => boolean, tell: (run: ExerciseRun) => void): Promise<void> {
    for (;;)
      for (const exercise of round) {
        if (this.runs.length >= round.length && exercise.node !== "returns" && isEnough()) return;
        const run = await this.#run(exercise);
        this.runs.push(run);
        tell(run);
        if (run.problem !== null) return;
      }
  }

  /** Whether a fault that began then has lasted long enough: for each exercise, or to show that none can be done. */
  hasTried(since: number): boolean {
    return (
      this.runs.filter(({ from }) => from >= since).length >= round.length ||
      this.runs.some(({ problem }) => problem !== null) ||
      this.#stage.now() - Math.max(since, this.#lookedAt) > silenceMs
    );
  }

  async #run(exercise: Exercise): Promise<ExerciseRun> {
    const [stage, { title }, from] = [this.#stage, exercise, this.#stage.now()];
    let begun = false;
    const attempt = async () => {
      if (!begun) await this.#begin(exercise);
      begun = true;
      return this.#missing(exercise, await this.#look());
    };
    for (; ; await stage.pause()) {
      const problem = await attempt().catch((error: unknown) => String(error).trim().split("\n").at(-1) ?? "");
      if (problem === null) return { title, from, to: stage.now(), problem };
      if (stage.now() - from > this.#patienceMs) return { title, from, to: null, problem };
    }
  }

  async #begin(exercise: Exercise): Promise<void> {
    const stage = this.#stage;
    if (exercise.node === undefined) return stage.apply(exercise);
    if (exercise.node === "returns") return this.#lost && stage.recreate(this.#lost);
    const { workers, pods } = await this.#look();
    this.#lost = workers.find(({ name }) => stage.isUp(name) && pods.some(({ node }) => node === name));
    if (this.#lost === undefined) throw new Error("no node has a pod");
    stage.kill(this.#lost);
  }

  /** Why an exercise is not done yet; null when it is. */
  async #missing(exercise: Exercise, { pods, workers }: ShopView): Promise<string | null> {
    const [stage, lost] = [this.#stage, exercise.node === "returns" ? this.#lost : undefined];
    const good = pods.filter(({ node, ready, version }) => ready && version === exercise.version && stage.isUp(node));
    if (good.length !== exercise.pods || pods.length !== exercise.pods)
      return `${good.length} of ${pods.length} pods serve version ${exercise.version}, and ${exercise.pods} are wanted`;
    if (stage.answer() !== exercise.version) return `the Service does not answer with version ${exercise.version}`;
    if (lost === undefined || workers.some(({ name }) => name === lost.name)) return null;
    return (await stage.isExpected(lost)) ? `${lost.name} is not ready` : null;
  }

  async #look(): Promise<ShopView> {
    const view = await this.#stage.look();
    this.#lookedAt = this.#stage.now();
    return view;
  }
}
