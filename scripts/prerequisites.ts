import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { userTerraform } from "../src/adapters/toolchain/user-toolchain.ts";
import { isUserError } from "../src/cluster/user-error.ts";
import { ensureDefaultProvider } from "./ensure-default-provider.ts";
import { findGo, requiredGoVersion } from "./go/go-toolchain.ts";

type Log = (line: string) => void;

/** Checks for one thing that a script needs, installing it if that takes seconds. Returns what is missing, with its remedy. */
export type Prerequisite = (log: Log) => Promise<string | undefined>;

/** Checks all prerequisites, and throws one error that lists every missing one. */
export async function requireAll(prerequisites: readonly Prerequisite[], log: Log): Promise<void> {
  const missing = (await Promise.all(prerequisites.map((check) => check(log)))).filter((each) => each !== undefined);
  if (missing.length === 0) return;
  const error = new Error(`This machine lacks:\n${missing.map((each) => `  - ${each}`).join("\n")}`);
  throw Object.assign(error, { remedy: "Provide these, then run the command again." });
}

/** Combines a prerequisite with an alternative that serves as well. */
export function either(preferred: Prerequisite, alternative: Prerequisite): Prerequisite {
  return async (log) => {
    const first = await preferred(log);
    const second = first && (await alternative(log));
    return second && `${first}\n    Or: ${second}`;
  };
}

export const terraform: Prerequisite = (log) => problemOf(userTerraform(process.env, log, true));

export const defaultProvider: Prerequisite = async (log) => {
  const source = ensureDefaultProvider(log);
  const problem = await problemOf(source);
  if (problem !== undefined || (await source) !== undefined) return problem;
  return "The google provider. Let this machine reach Terraform's registry, or install micromamba (Linux on x64).";
};

/** Go, as new as the most demanding module needs it. */
export const go: Prerequisite = async () => {
  const goMod = await readFile(join(import.meta.dirname, "kubernetes", "kubernetes", "go.mod"), "utf8");
  return problemOf(findGo(requiredGoVersion(goMod), "the programs that the tests run"));
};

export const python: Prerequisite = program(["python3", "-m", "pip", "--version"], "Python 3 with pip. Install it.");

export const git: Prerequisite = program(["git", "--version"], "Git. Install it.");

export const root: Prerequisite = async () =>
  process.platform === "linux" && process.getuid?.() === 0
    ? undefined
    : 'Root on Linux, for network namespaces. Run the command with `sudo -E env PATH="$PATH"`.';

function program([name = "", ...args]: readonly string[], missing: string): Prerequisite {
  return () =>
    promisify(execFile)(name, args).then(
      () => undefined,
      () => missing,
    );
}

async function problemOf(attempt: Promise<unknown>): Promise<string | undefined> {
  try {
    await attempt;
    return undefined;
  } catch (error) {
    if (!isUserError(error)) throw error;
    return `${error.message.replace(/\.$/, "")}. ${error.remedy.replace(/\.$/, "")}.`;
  }
}
