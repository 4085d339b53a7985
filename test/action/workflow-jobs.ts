import { readFileSync } from "node:fs";
import { data, Evaluator, Lexer, Parser } from "@actions/expressions";
import { parse } from "yaml";

export interface Job {
  readonly if?: string;
  readonly needs?: string;
  readonly environment?: string;
  readonly concurrency?: { readonly group: string; readonly "cancel-in-progress"?: boolean | string };
  readonly steps?: readonly Readonly<Record<string, unknown>>[];
  readonly uses?: string;
  readonly with?: Readonly<Record<string, unknown>>;
  readonly permissions?: Readonly<Record<string, string>>;
}

interface Trigger {
  readonly types?: readonly string[];
  readonly paths?: readonly string[];
  readonly inputs?: Readonly<Record<string, { readonly required?: boolean }>>;
}

export interface Workflow {
  readonly on: Readonly<Record<string, Trigger | null>>;
  readonly permissions?: Job["permissions"];
  readonly jobs: Readonly<Record<string, Job>>;
}

export function readWorkflow(file: string): Workflow {
  return parse(readFileSync(file, "utf8")) as Workflow;
}

/** What a workflow's expressions can read. */
export type Contexts = Readonly<Record<"github" | "inputs" | "needs", object>>;

/** The value of an expression as text, by GitHub's own evaluator. */
function evaluated(expression: string, contexts: Contexts): string {
  const { tokens } = new Lexer(expression).lex();
  const tree = new Parser(tokens, Object.keys(contexts), []).parse();
  const values = JSON.parse(JSON.stringify(contexts), data.reviver);
  return new Evaluator(tree, values).evaluate().coerceString();
}

/** A text with its expressions filled in. */
export function filled(text: string, contexts: Contexts): string {
  return text.replace(/\$\{\{(.*?)\}\}/g, (_, expression: string) => evaluated(expression, contexts));
}

/**
 * The jobs that start on an event, in their order. `decided` is what the first job answers where the others wait for it: they
 * are skipped with it.
 */
export function startedJobs({ jobs }: Workflow, github: object, decided = "", inputs: object = {}): string[] {
  const started: string[] = [];
  for (const [name, job] of Object.entries(jobs)) {
    if (job.needs !== undefined && !started.includes(job.needs)) continue;
    const needs = { decide: { outputs: { job: decided } }, plan: { outputs: { changed: "true" } } };
    // Nobody cancels these runs, and the evaluator knows no functions of a run's status.
    const condition = (job.if ?? "true").replace(/^\$\{\{(.*)\}\}$/, "$1").replace("!cancelled()", "true");
    const text = evaluated(condition, { github, inputs, needs });
    if (text === "true") started.push(name);
  }
  return started;
}

/** Whether a job can get an identity at Google. A job that names no permissions may inherit that one. */
export function hasIdentity({ permissions }: Job): boolean {
  return permissions === undefined || permissions["id-token"] === "write";
}
