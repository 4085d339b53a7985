import type { Refused } from "./answers.ts";

/** What one check has found. */
export interface Finding {
  readonly state: "ok" | "missing" | "unknown";
  /** What it is about, such as `APIs`. */
  readonly subject: string;
  /** One sentence without its full stop. */
  readonly says: string;
  /** Command lines that mend it, in their order. */
  readonly commands: readonly string[];
  /** It could not be asked because an API is off: with the API, the next run knows. */
  readonly apiOff?: true;
}

export function ok(subject: string, says: string): Finding {
  return { state: "ok", subject, says, commands: [] };
}

export function missing(subject: string, says: string, commands: readonly string[] = []): Finding {
  return { state: "missing", subject, says, commands };
}

/** Google did not say. */
export function unknown(subject: string, { reason, apiOff }: Refused, commands: readonly string[] = []): Finding {
  return {
    state: "unknown",
    subject,
    says: `could not be checked: ${reason.replace(/[.\s]+$/, "")}`,
    commands,
    ...(apiOff ? { apiOff } : {}),
  };
}
