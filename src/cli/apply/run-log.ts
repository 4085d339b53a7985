import { appendFileSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { join, relative } from "node:path";

const mostLogs = 50;

/**
 * The log of one run in a file that only this user may read: every event with its time, where the terminal shows them folded. It
 * gets what people may see, and nothing that Terraform calls sensitive.
 */
export class RunLog {
  /** Relative to the current folder, as the output shows it; undefined if it could not be written. */
  get file(): string | undefined {
    return this.#file && relative("", this.#file);
  }
  #file: string | undefined;

  /** Begins a log in the folder, where the newest ones are kept. */
  constructor(folder: string, cluster: string, startedAt: Date) {
    const time = startedAt
      .toISOString()
      .replace(/\.\d+Z$/, "Z")
      .replaceAll(":", "-");
    this.#file = join(folder, `${time}-${cluster}-${process.pid}.log`);
    this.#attempt(() => {
      mkdirSync(folder, { recursive: true, mode: 0o700 });
      const logs = readdirSync(folder).filter((name) => name.endsWith(".log"));
      for (const old of logs.sort().slice(0, 1 - mostLogs)) rmSync(join(folder, old), { force: true });
    });
  }

  /** Adds some lines, each with the time. */
  write(text: string): void {
    const time = new Date().toISOString();
    const lines = text.trimEnd().split("\n");
    this.#attempt((file) => appendFileSync(file, lines.map((line) => `${time} ${line}\n`).join(""), { mode: 0o600 }));
  }

  /** A full disk must not end a run in the middle of a step. */
  #attempt(work: (file: string) => void): void {
    if (this.#file === undefined) return;
    try {
      work(this.#file);
    } catch {
      this.#file = undefined;
    }
  }
}
