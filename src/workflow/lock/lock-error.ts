import type { LockRecord, StateHolder } from "./lock-record.ts";

/** A run that does not renew its lock for this long loses it, in milliseconds. */
export const leaseMs = 120_000;
/** Long enough to see a lease end, in seconds. */
const enough = (1.5 * leaseMs) / 1000;

/** Another run works on the cluster. */
export class LockHeldError extends Error {
  readonly code = "apply-lock-held";
  readonly remedy =
    "Wait until it has ended, or stop it. If it has died already, run the command again with a lock timeout of " +
    `${enough} s (\`--lock-timeout ${enough}\`): a run that does not renew its lock for ${leaseMs / 1000} s loses it`;

  /** `moved`: it was seen to renew its lock. Nothing is known of a holder whose lock cannot be read. */
  constructor(holder: LockRecord | undefined, moved: boolean) {
    const who =
      holder === undefined
        ? "A run of another release holds the lock"
        : `${holder.operation} by ${holder.who} (process ${holder.pid}) has held the lock since ${timeOf(holder.startedAt)}`;
    super(moved ? `${who}, and has just renewed it` : who);
    this.name = "LockHeldError";
  }
}

/** The lock was taken from us: this run has not renewed it for too long. */
export class LockLostError extends Error {
  readonly code = "apply-lock-lost";
  readonly remedy = "See which run holds it now; when it has ended, run the command again";

  constructor() {
    super("Another run has taken over the lock, because this run did not renew it in time");
    this.name = "LockLostError";
  }
}

/** The lock may be ours or not: storage does not say. */
export class LockUnconfirmedError extends Error {
  readonly code = "apply-lock-unconfirmed";
  readonly remedy =
    "Check the network and the access to the bucket of Terraform's state, then run the same command again";

  constructor(cause: unknown) {
    const why = cause instanceof Error ? cause.message : "every request timed out";
    super(`Terraform was not started, because this run could not renew its lock: ${why}`, { cause });
    this.name = "LockUnconfirmedError";
  }
}

/** Terraform's state is locked, and nothing proves that its holder has ended. */
export class StateLockedError extends Error {
  readonly code = "lock-held";
  readonly remedy: string;

  /** `unlock` is the command that releases this lock. */
  constructor({ who, operation, created }: StateHolder, id: string, unlock: string) {
    const what = operation === "" ? "" : ` for ${operation}`;
    super(`Terraform's state is locked by ${who || "an unknown user"}${what} since ${created || "an unknown time"}`);
    this.name = "StateLockedError";
    this.remedy =
      "Wait until that has ended, or let the command wait for it with `--lock-timeout`. If it has died, release its " +
      `lock, ${id}, with \`${unlock}\`, and run the command again`;
  }
}

function timeOf(ms: number): string {
  return new Date(ms).toISOString();
}
