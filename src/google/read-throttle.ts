/** A monotonic clock, in milliseconds. */
interface SteadyClock {
  elapsed(): number;
  sleep(ms: number, signal: AbortSignal): Promise<void>;
}

/** Google allows ten queries of an instance's guest attributes a minute, and the agent's writes take six of them. */
const intervalMs = 15_000;

/** Spaces the reads of each instance's guest attributes. It delays reads instead of caching, so gates never judge old answers. */
export class ReadThrottle {
  readonly #clock: SteadyClock;
  readonly #dueAt = new Map<string, number>();

  constructor(clock: SteadyClock) {
    this.#clock = clock;
  }

  /** Waits until all these instances may be read, and counts one read of each. */
  async wait(instances: readonly string[], signal: AbortSignal): Promise<void> {
    const now = this.#clock.elapsed();
    const at = Math.max(now, ...instances.map((instance) => this.#dueAt.get(instance) ?? now));
    for (const instance of instances) this.#dueAt.set(instance, at + intervalMs);
    if (at > now) await this.#clock.sleep(at - now, signal);
  }
}
