import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { jestTally, type Tally } from "./tally.ts";

/** One line of the summary: its name, and how to run it. */
export type Check = readonly [name: string, run: (runner: Runner) => Promise<Tally>];

export const pass: Tally = { passed: 1, failed: 0, skipped: 0 };
export const fail: Tally = { passed: 0, failed: 1, skipped: 0 };
export const skip: Tally = { passed: 0, failed: 0, skipped: 1 };

interface RunnerOptions {
  /** For reports and the bundle under test. */
  readonly folder: string;
  /** Added to the environment of every later program. */
  readonly environment: Record<string, string>;
  readonly jestOptions: readonly string[];
  /** The words before each command. */
  readonly launcher?: readonly string[];
  /** Holds a program's output back until it ends. */
  readonly isBuffered?: boolean;
}

const root = join(import.meta.dirname, "..", "..");

/** Starts the programs of checks in the repository's root, without standard input. */
export class Runner {
  readonly options: RunnerOptions;

  constructor(options: RunnerOptions) {
    this.options = options;
  }

  static open(jestOptions: readonly string[]): Runner {
    return new Runner({ folder: mkdtempSync(join(tmpdir(), "quorate-test-")), environment: {}, jestOptions });
  }

  close(): void {
    rmSync(this.options.folder, { recursive: true, force: true });
  }

  with(options: Pick<RunnerOptions, "launcher" | "isBuffered">): Runner {
    return new Runner({ ...this.options, ...options });
  }

  /** Runs a program as one test, which passes with exit code 0. */
  async command(...words: readonly string[]): Promise<Tally> {
    return (await this.exitCode(words)) === 0 ? pass : fail;
  }

  /** Runs one of Jest's projects and counts its tests. */
  async jest(project: string, ...options: readonly string[]): Promise<Tally> {
    const report = join(this.options.folder, `${randomUUID()}.json`);
    const words = [
      "scripts/jest.ts",
      project,
      ...options,
      ...this.options.jestOptions,
      "--json",
      "--outputFile",
      report,
    ];
    return jestTally(report, await this.exitCode([process.execPath, ...words]));
  }

  async exitCode(words: readonly string[]): Promise<number> {
    const { launcher = [], environment, isBuffered } = this.options;
    const [program = "", ...args] = [...launcher, ...words];
    const to = isBuffered ? "pipe" : "inherit";
    const child = spawn(program, args, {
      cwd: root,
      env: { ...process.env, ...environment },
      stdio: ["ignore", to, to],
    });
    const output: Buffer[] = [];
    for (const stream of [child.stdout, child.stderr]) stream?.on("data", (chunk: Buffer) => output.push(chunk));
    const [code] = (await once(child, "close")) as [number | null];
    process.stdout.write(Buffer.concat(output));
    return code ?? 1;
  }
}
