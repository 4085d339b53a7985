import { readFileSync } from "node:fs";
import { describe, expect, test } from "@jest/globals";
import { parse } from "yaml";
import { type Job, readWorkflow, type Workflow } from "../action/workflow-jobs.ts";
import { readReleases } from "./release.ts";

type Inputs = Readonly<Record<string, { readonly required?: boolean; readonly default?: unknown }>>;
interface Action {
  readonly inputs: Inputs;
  readonly outputs: Readonly<Record<string, unknown>>;
}

const reusablePath = ".github/workflows/clusters.yml";
const action: Action = parse(readFileSync("action.yml", "utf8"));
const reusable = readWorkflow(reusablePath);
const inputsOf = (workflow: Workflow): Inputs => workflow.on["workflow_call"]?.inputs ?? {};

/** Lists the inputs that are given but unknown, or required but not given. */
function mismatches(given: object, declared: Inputs): string[] {
  const unknown = Object.keys(given).filter((name) => !(name in declared));
  return [...unknown, ...Object.keys(declared).filter((name) => declared[name]?.required && !(name in given))];
}

/** Lists the permissions that a job of the reusable workflow asks for beyond the grant. GitHub starts nothing if there is one. */
function excess(granted: Job["permissions"]): string[] {
  const level = (access: string | undefined): number => ["read", "write"].indexOf(access ?? "none");
  return Object.entries(reusable.jobs).flatMap(([job, { permissions = reusable.permissions ?? {} }]) =>
    Object.entries(permissions).flatMap(([scope, access]) =>
      level(access) > level(granted?.[scope]) ? [`${job} asks for ${scope}: ${access}`] : [],
    ),
  );
}

describe.each(readReleases())("workflows written for $name", ({ surface: { files } }) => {
  const then: Action = parse(files["action.yml"] ?? "");

  test.each([
    ["action", then.inputs, action.inputs],
    ["reusable workflow", inputsOf(parse(files[reusablePath] ?? "")), inputsOf(reusable)],
  ])("find every input of the %s with its default, and none is newly required", (_, old, now) => {
    const defaults = (inputs: Inputs) =>
      Object.fromEntries(Object.entries(inputs).map(([name, input]) => [name, input.default ?? null]));
    expect(Object.keys(old).length).toBeGreaterThan(0);
    expect(defaults(now)).toMatchObject(defaults(old));
    expect(Object.keys(now).filter((name) => now[name]?.required && !old[name]?.required)).toEqual([]);
  });

  test("find every output of the action", () => {
    expect(Object.keys(action.outputs)).toEqual(expect.arrayContaining(Object.keys(then.outputs)));
  });

  test.each(Object.keys(files).filter((path) => path.endsWith(".yml") && path.includes("workflows/")))(
    "%s passes inputs that exist, and grants what the called workflow asks for",
    (path) => {
      const jobs = Object.values((parse(files[path] ?? "") as Workflow).jobs);
      const calls = jobs.filter(({ uses }) => uses?.startsWith(`quorate/quorate/${reusablePath}@`));
      const steps = jobs.flatMap((job) => job.steps ?? []).filter(({ uses }) => /^quorate\/quorate@/.test(`${uses}`));
      expect(calls.length + steps.length).toBeGreaterThan(0);
      expect([
        ...steps.flatMap((step) => mismatches(step["with"] ?? {}, action.inputs)),
        ...calls.flatMap((call) => [...mismatches(call.with ?? {}, inputsOf(reusable)), ...excess(call.permissions)]),
      ]).toEqual([]);
    },
  );
});
