import { LockHeldError, LockLostError, LockUnconfirmedError, leaseMs } from "./lock/lock-error.ts";
import { type LockedRun, type LockRecord, parseLock } from "./lock/lock-record.ts";
import { Standstill } from "./lock/standstill.ts";
import type { Owner, Slot, SteadyClock } from "./ports.ts";

const heartbeatMs = 10_000;
const pollMs = 2_000;
/** Terraform starts within this time after a renewal began: no other run can have taken over the lock by then. */
const confirmedMs = leaseMs / 2;
/** Pauses before a renewal that Terraform waits for is tried again, in milliseconds. */
const renewalPausesMs = [1_000, 4_000, 15_000, 30_000];

export interface LockRequest {
  readonly slot: Slot;
  readonly owner: Owner;
  readonly clock: SteadyClock;
  readonly operation: string;
  /** How long to wait for another run, in milliseconds. */
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  readonly onWait: (holder: LockRecord | undefined) => void;
}

/**
 * The lock that spans a whole apply; Terraform's own is released between steps. Its holder renews it every ten seconds, and
 * before each start of Terraform. A run loses it only if its process is proven to be gone, or if another run has watched
 * the lock stand still for two minutes.
 */
export class ApplyLock {
  /** This run, as its locks name it. */
  readonly run: LockedRun;
  /** The run whose lock was taken over. */
  readonly predecessor: LockRecord | undefined;
  /** Aborted when the lock is lost. */
  readonly lost: AbortSignal;
  readonly #slot: Slot;
  readonly #clock: SteadyClock;
  readonly #lost = new AbortController();
  readonly #released = new AbortController();
  #heartbeat = 0;
  #isLeft = false;
  #version: string;
  /** Renewals are made one after the other: each names the version that the one before has written. */
  #renewing: Promise<unknown> = Promise.resolve();

  private constructor({ slot, clock }: LockRequest, run: LockedRun, version: string, predecessor?: LockRecord) {
    this.#slot = slot;
    this.#clock = clock;
    this.#version = version;
    this.run = run;
    this.predecessor = predecessor;
    this.lost = this.#lost.signal;
    void this.#keepRenewing();
  }

  /** Throws a LockHeldError when another run still holds it after the time-out. */
  static async acquire(request: LockRequest): Promise<ApplyLock> {
    const { slot, owner, clock, operation, timeoutMs, signal, onWait } = request;
    const deadline = clock.elapsed() + timeoutMs;
    const standstill = new Standstill();
    const { runId, who, host, pid, process, workflow } = owner;
    for (;;) {
      const asked = clock.elapsed();
      const held = await slot.read();
      const holder = held && parseLock(held.text);
      if (held !== undefined) {
        const still = standstill.look(held.version, { asked, answered: clock.elapsed() });
        const free = still >= leaseMs || (holder !== undefined && (await owner.isGone(holder)));
        if (!free) {
          const watch = clock.elapsed() < deadline || (!standstill.moved && looksOld(holder, clock.now()));
          if (!watch || signal.aborted) throw new LockHeldError(holder, standstill.moved);
          onWait(holder);
          await clock.sleep(pollMs, signal);
          continue;
        }
      }
      const run = { runId, who, host, pid, operation, startedAt: clock.now(), process, workflow };
      const version = await slot.write(print(run, 0, run.startedAt), held?.version ?? null);
      if (version !== undefined) return new ApplyLock(request, run, version, holder);
    }
  }

  /**
   * Lets Terraform start: resolves only right after this run has renewed its lock. Throws a LockLostError where another
   * run has it, and a LockUnconfirmedError where storage does not let it be renewed.
   */
  async confirm(): Promise<void> {
    let trouble: unknown;
    for (const pauseMs of [...renewalPausesMs, 0]) {
      try {
        const sinceAsked = await this.#renew();
        if (sinceAsked() < confirmedMs) return;
      } catch (error) {
        if (this.lost.aborted) throw error;
        trouble = error;
        await this.#clock.sleep(pauseMs, this.lost);
      }
    }
    throw new LockUnconfirmedError(trouble);
  }

  /** Makes `release` leave the lock as a dead run does: who takes it over tidies up after this run. */
  leave(): void {
    this.#isLeft = true;
  }

  /** Never throws: a lock that stays is taken over from a run that has ended. */
  async release(): Promise<void> {
    this.#released.abort();
    await this.#renewing;
    if (this.lost.aborted || this.#isLeft) return;
    try {
      const held = await this.#slot.read();
      if (held !== undefined && this.#isOurs(held.text)) await this.#slot.clear(held.version);
    } catch {
      // People need the result of the run, not this error.
    }
  }

  async #keepRenewing(): Promise<void> {
    const ended = AbortSignal.any([this.#released.signal, this.lost]);
    for (;;) {
      await this.#clock.sleep(heartbeatMs, ended);
      if (ended.aborted) return;
      // Storage that does not answer once is no loss; the next heartbeat may get through.
      await this.#renew().catch(() => undefined);
    }
  }

  /** Answers with how long ago this renewal began, in milliseconds. Throws a LockLostError, and what storage throws. */
  #renew(): Promise<() => number> {
    const renewal = this.#renewing.then(async () => {
      const sinceAsked = stopwatch(this.#clock);
      await this.#write();
      return sinceAsked;
    });
    this.#renewing = renewal.catch(() => undefined);
    return renewal;
  }

  async #write(): Promise<void> {
    for (;;) {
      if (this.lost.aborted) throw this.lost.reason;
      const text = print(this.run, ++this.#heartbeat, this.#clock.now());
      const version = await this.#slot.write(text, this.#version);
      if (version !== undefined) {
        this.#version = version;
        return;
      }
      // An earlier renewal may have been written without an answer: then the lock is still ours, in a version unknown to us.
      const held = await this.#slot.read();
      if (held === undefined || !this.#isOurs(held.text)) this.#lost.abort(new LockLostError());
      else this.#version = held.version;
    }
  }

  #isOurs(text: string): boolean {
    return parseLock(text)?.runId === this.run.runId;
  }
}

function print(run: LockedRun, heartbeat: number, heartbeatAt: number): string {
  return JSON.stringify({ ...run, heartbeat, heartbeatAt } satisfies LockRecord);
}

/**
 * Whether a holder has been silent for long if its machine's clock is right. That is worth a longer look at its lock, and
 * never a proof. The same holds for a lock that cannot be read.
 */
function looksOld(holder: LockRecord | undefined, now: number): boolean {
  return holder === undefined || now - holder.heartbeatAt > leaseMs;
}

/** Milliseconds since now. A sleeping machine's steady clock may stand still, and its other clock may be set: the larger one counts. */
function stopwatch(clock: SteadyClock): () => number {
  const [now, elapsed] = [clock.now(), clock.elapsed()];
  return () => Math.max(Math.abs(clock.now() - now), clock.elapsed() - elapsed);
}
