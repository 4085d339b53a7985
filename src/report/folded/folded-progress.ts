import { printable } from "../../cluster/printable.ts";
import type { Check } from "../../plan/gate.ts";
import type { ApplyEvent } from "../apply-event.ts";
import { type Palette, palette } from "../palette.ts";
import { gatePhrase, gatesPhrase } from "../phrase/gate-phrase.ts";
import { duration, phasePhrase, renderEvent } from "../progress.ts";
import { ResourceTally, type Work } from "./resource-tally.ts";

interface FoldedOptions {
  readonly color: boolean;
  /** Whether `now` is shown all the time, as on a terminal. Without it, lines tell what takes long. */
  readonly live: boolean;
}

/** Where nothing is live, a line comes at least this often. In milliseconds. */
const longestSilenceMs = 20_000;

/**
 * An apply's events as people follow them: a block for each step, with one line for all resources that Terraform changes and
 * one for all gates that ask the same. Times are passed in, in milliseconds.
 */
export class FoldedProgress {
  readonly #options: FoldedOptions;
  readonly #paint: Palette;
  readonly #resources = new ResourceTally();
  /** What is under way beside resources. */
  #work: Work | undefined;
  /** What has passed and is not shown yet. */
  #gates: { readonly check: Check; readonly subjects: string[]; seconds: number } | undefined;
  #margin = "";
  #lastLineAt = Number.POSITIVE_INFINITY;

  constructor(options: FoldedOptions) {
    this.#options = options;
    this.#paint = palette(options.color);
  }

  /** The lines that stay after an event. */
  take(event: ApplyEvent, at: number): readonly string[] {
    const lines = this.#take(event, at);
    if (lines.length > 0 || this.#lastLineAt > at) this.#lastLineAt = at;
    return lines;
  }

  /** The lines that stay although nothing has happened: where nothing is live, what is under way after a long silence. */
  wait(at: number): readonly string[] {
    const now = this.now(at);
    if (this.#options.live || now === "" || at - this.#lastLineAt < longestSilenceMs) return [];
    this.#lastLineAt = at;
    return [now];
  }

  /** What is under way, with its seconds, in at most `width` characters; empty where nothing is. */
  now(at: number, width = Number.POSITIVE_INFINITY): string {
    const work = this.#resources.now() ?? this.#work;
    if (work === undefined) return "";
    const words = this.#margin + printable(work.words);
    const time = `, ${duration((at - work.since) / 1000)}`;
    const room = width - time.length;
    return `${words.length > room ? `${words.slice(0, room - 1)}…` : words}${time}`;
  }

  /** Ends what is under way, and answers with what has been counted and not shown yet. */
  end(at: number): readonly string[] {
    this.#work = undefined;
    return [...this.#resourcesLine(at), ...this.#gatesLine()];
  }

  #take(event: ApplyEvent, at: number): readonly string[] {
    switch (event.event) {
      case "phase-started": {
        const lines = this.end(at);
        this.#work = { words: phasePhrase[event.phase], since: at };
        // Within a step, it is shown only if it takes long.
        return this.#options.live || this.#margin !== "" ? lines : [...lines, renderEvent(event, this.#options)];
      }
      case "resources-planned":
        this.#resources.plan(event);
        return [];
      case "resource-started":
        this.#resources.start(event, at);
        return this.#gatesLine();
      case "resource-progress":
        return [];
      case "resource-finished":
        this.#resources.finish(event, at);
        return [];
      case "gate-waiting": {
        const reason = event.reason === "" ? "" : `: ${event.reason}`;
        this.#work = {
          words: `Waiting until ${gatePhrase(event)}${reason}`,
          since: at - event.elapsedSeconds * 1000,
        };
        return this.#resourcesLine(at);
      }
      case "gate-passed": {
        const { check, subject, elapsedSeconds } = event;
        this.#work = undefined;
        const lines = [...this.#resourcesLine(at), ...(this.#gates?.check === check ? [] : this.#gatesLine())];
        this.#gates ??= { check, subjects: [], seconds: 0 };
        this.#gates.subjects.push(subject);
        this.#gates.seconds += elapsedSeconds;
        return lines;
      }
      case "step-started": {
        const lines = [...this.end(at), renderEvent(event, this.#options)];
        this.#margin = "  ";
        return lines;
      }
      case "step-finished": {
        const lines = [...this.end(at), `  done in ${duration(event.seconds)}`, ""];
        this.#margin = "";
        return lines;
      }
      default:
        return [...this.end(at), renderEvent(event, this.#options)];
    }
  }

  #resourcesLine(at: number): readonly string[] {
    const ended = this.#resources.end(at, this.#paint);
    return ended === undefined ? [] : [this.#line(ended.text, ended.seconds)];
  }

  #gatesLine(): readonly string[] {
    if (this.#gates === undefined) return [];
    const { check, subjects, seconds } = this.#gates;
    this.#gates = undefined;
    const words = gatesPhrase(
      subjects.map((subject) => ({ when: "after", check, subject })),
      "after",
    );
    return [this.#line(`${this.#paint.green("✓")} ${printable(words)}`, seconds)];
  }

  /** With the seconds that somebody may have noticed. */
  #line(text: string, seconds: number): string {
    const time = Math.round(seconds) === 0 ? "" : this.#paint.dim(` (${duration(seconds)})`);
    return `${this.#margin}${text}${time}`;
  }
}
