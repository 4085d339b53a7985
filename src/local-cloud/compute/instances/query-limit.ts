import { CloudError } from "../../cloud-error.ts";

/** Google's limits on the queries of one instance's guest attributes. Reads and writes count together. */
const limits = [
  { queries: 10, withinMs: 60_000 },
  { queries: 3, withinMs: 1_000 },
];
const mostQueries = Math.max(...limits.map(({ queries }) => queries));
const mostRefusalsKept = 100;

/** A query that was over the limit. */
export interface RefusedQuery {
  /** The instance's name. */
  readonly instance: string;
  /** Milliseconds since the Unix epoch. */
  readonly at: number;
  /** The queries that had used up the limit, and this one, such as `write at -250 ms`. */
  readonly queries: readonly string[];
}

/** Enforces the rate limit of guest attributes. Refused queries do not count against it. */
export class QueryLimit {
  readonly refused: RefusedQuery[] = [];
  isEnforced = true;
  readonly #accepted = new Map<string, readonly { readonly kind: string; readonly at: number }[]>();

  /** Counts a query and returns true, or returns false if it is over the limit. `timeScale` shrinks the limit's periods. */
  admit({ id, name }: { id: string; name: string }, kind: "read" | "write", at: number, timeScale: number): boolean {
    if (!this.isEnforced) return true;
    const earlier = this.#accepted.get(id) ?? [];
    const all = [...earlier, { kind, at }];
    const isOver = limits.some(
      ({ queries, withinMs }) => earlier.filter((each) => at - each.at < withinMs * timeScale).length >= queries,
    );
    if (!isOver) this.#accepted.set(id, all.slice(-mostQueries));
    else if (this.refused.length < mostRefusalsKept)
      this.refused.push({ instance: name, at, queries: all.map((each) => `${each.kind} at ${each.at - at} ms`) });
    return !isOver;
  }
}

export function tooManyQueries(instance: string): CloudError {
  return new CloudError(403, "rateLimitExceeded", `Too many queries of the guest attributes of '${instance}'.`);
}
