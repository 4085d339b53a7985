import { getBooleanInput, getInput, getMultilineInput } from "@actions/core";
import type { Release } from "../adapters/toolchain/install-terraform.ts";
import { type Command, commands } from "../github/intent.ts";
import { type NamedBackend, parseBackends } from "./files/backends.ts";
import { InputError } from "./input-error.ts";
import { parseRequirements, type Requirement } from "./requirements/requirement.ts";
import { wantedRelease } from "./terraform/terraform-release.ts";

/** What the workflow sets, as action.yml describes it. */
export interface Inputs {
  /** undefined: the event decides. */
  readonly command: Command | undefined;
  /** Only say which job does it. */
  readonly decide: boolean;
  /** Files, folders and patterns of paths, from the top of the repository. */
  readonly files: readonly string[];
  readonly token: string;
  readonly verify: boolean;
  readonly comment: boolean;
  readonly commentAuthor: string;
  readonly applyBeforeMerge: boolean;
  /** What a pull request needs for that. */
  readonly applyRequirements: readonly Requirement[];
  /** Whether a run also applies what was merged after the commit that has started it. */
  readonly applyNewerCommits: boolean;
  /** Where states of clusters may be that are not merged yet. */
  readonly backends: readonly NamedBackend[];
  readonly cluster: string;
  readonly plan: string;
  readonly replica: string;
  readonly source: string;
  readonly dryRun: boolean;
  readonly environment: string;
  /** Seconds. */
  readonly lockTimeout: number;
  /** Seconds. */
  readonly gateTimeout: number;
  /** For how long a file with emulatedVersion must be unchanged before the removal of that key is proposed. */
  readonly soakDays: number;
  /** The release of Terraform that is wanted; undefined: whichever is there. */
  readonly terraform: Release | undefined;
}

/** Reads the inputs. Throws an InputError for the first that is wrong. */
export function readInputs(): Inputs {
  return {
    command: command(),
    decide: flag("decide"),
    files: getMultilineInput("files", { required: true }).map(pathInRepository),
    token: getInput("token", { required: true }),
    verify: flag("verify"),
    comment: flag("comment"),
    commentAuthor: getInput("comment-author", { required: true }),
    applyBeforeMerge: flag("apply-before-merge"),
    applyRequirements: parseRequirements(getInput("apply-requirements")),
    applyNewerCommits: flag("apply-newer-commits"),
    backends: parseBackends(getMultilineInput("backends")),
    cluster: getInput("cluster"),
    plan: digest(),
    replica: getInput("replica"),
    source: getInput("source"),
    dryRun: flag("dry-run"),
    environment: getInput("environment"),
    lockTimeout: whole("lock-timeout", "seconds"),
    gateTimeout: whole("gate-timeout", "seconds"),
    soakDays: whole("soak-days", "days"),
    terraform: wantedRelease(getInput("terraform-version"), getMultilineInput("terraform-sha256")),
  };
}

function command(): Command | undefined {
  const text = getInput("command");
  if (text === "") return undefined;
  const known = commands.find((each) => each === text);
  if (known === undefined) {
    throw new InputError(
      `Invalid value ${JSON.stringify(text)} for the input command`,
      `Set it to one of ${commands.join(", ")}`,
    );
  }
  return known;
}

function pathInRepository(path: string): string {
  const segments = path.split("/");
  if (path.startsWith("/") || path.includes("\\") || segments.includes("..")) {
    throw new InputError(
      `The input files names ${JSON.stringify(path)}, which is not in the repository`,
      "Use paths relative to the repository root, such as clusters/*.yaml",
    );
  }
  return segments.filter((segment) => segment !== "." && segment !== "").join("/") || ".";
}

function digest(): string {
  const text = getInput("plan");
  if (text === "" || /^sha256:[0-9a-f]{64}$/.test(text)) return text;
  throw new InputError(
    `The input plan is ${JSON.stringify(text)}, which is not the digest of a plan`,
    "Copy the digest below a plan, such as sha256:…",
  );
}

function flag(name: string): boolean {
  try {
    return getBooleanInput(name);
  } catch {
    throw new InputError(
      `Invalid value ${JSON.stringify(getInput(name))} for the input ${name}`,
      "Set it to true or false",
    );
  }
}

function whole(name: string, unit: string): number {
  const text = getInput(name, { required: true });
  if (/^\d{1,6}$/.test(text)) return Number(text);
  throw new InputError(
    `Invalid value ${JSON.stringify(text)} for the input ${name}`,
    `Set it to a whole number of ${unit}`,
  );
}
