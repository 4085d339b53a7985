import type { Action } from "../../plan/resource-change.ts";
import type { ResourceProgress } from "../apply-event.ts";
import type { Palette } from "../palette.ts";
import type { Counts } from "../phrase/count-phrase.ts";

const doing: Readonly<Record<Action, string>> = { create: "creating", update: "modifying", delete: "destroying" };
const done: Readonly<Record<Action, string>> = { create: "created", update: "modified", delete: "destroyed" };

/** What is under way, in words that are shown with the time since then, which is in milliseconds. */
export interface Work {
  readonly words: string;
  readonly since: number;
}

type Resource = Pick<ResourceProgress, "address" | "action">;

/** Counts the resources that one `terraform apply` changes. Times are in milliseconds. */
export class ResourceTally {
  readonly #running = new Map<string, { readonly action: Action; readonly since: number }>();
  #finished: Action[] = [];
  #planned = 0;
  #since: number | undefined;
  #lastAt = 0;

  /** How many there will be, by Terraform's plan. */
  plan({ add, change, destroy }: Counts): void {
    this.#planned = add + change + destroy;
  }

  start({ address, action }: Resource, at: number): void {
    this.#since ??= at;
    this.#running.set(address, { action, since: at });
  }

  finish({ address, action }: Resource, at: number): void {
    this.#running.delete(address);
    this.#finished.push(action);
    this.#lastAt = at;
  }

  /** "[12/29] creating google_compute_address.api and 2 more"; undefined while Terraform applies nothing. */
  now(): Work | undefined {
    if (this.#since === undefined) return undefined;
    const count = this.#finished.length;
    const place = `[${count}/${Math.max(this.#planned, count + this.#running.size)}]`;
    const [longest] = this.#running;
    if (longest === undefined) return { words: `${place} storing Terraform's state`, since: this.#lastAt };
    const [address, { action, since }] = longest;
    const others = this.#running.size > 1 ? ` and ${this.#running.size - 1} more` : "";
    return { words: `${place} ${doing[action]} ${address}${others}`, since };
  }

  /** "✓ terraform apply: 4 created, 1 modified", and how long it took. Resets the counts; undefined if there was no resource. */
  end(at: number, paint: Palette): { readonly text: string; readonly seconds: number } | undefined {
    if (this.#since === undefined) return undefined;
    const counts = (Object.keys(done) as Action[])
      .map((action) => ({ action, count: this.#finished.filter((each) => each === action).length }))
      .filter(({ count }) => count > 0)
      .map(({ action, count }) => `${count} ${done[action]}`);
    const open = this.#running.size;
    const text = `terraform apply: ${[...counts, ...(open > 0 ? [`${open} not finished`] : [])].join(", ")}`;
    const seconds = (at - this.#since) / 1000;
    this.#running.clear();
    [this.#finished, this.#since] = [[], undefined];
    return { text: `${open > 0 ? paint.yellow("!") : paint.green("✓")} ${text}`, seconds };
  }
}
