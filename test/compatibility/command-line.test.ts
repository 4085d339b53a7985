import { readFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { Command } from "commander";
import { readReviewedPlan } from "../../src/cli/apply/reviewed-plan.ts";
import { program } from "../../src/cli/program.ts";
import { codes } from "../../src/cluster/codes.ts";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { compareSpecs } from "../../src/propose/compare-specs.ts";
import { commandLine, type Outcome } from "../kit/run/command-line.ts";
import { commandSyntax, syntaxBreaks } from "./command-syntax.ts";
import { schemaFacts, violations } from "./json-contract.ts";
import { readReleases, unpack } from "./release.ts";

const screen = { color: false, width: 80, interactive: false, print: () => {}, tell: () => {} };
const commands = commandSyntax(program(screen, () => {}));
/** The kinds of steps that plan format 2.0 has renamed. */
const renamedSteps = /^(\.plans\[\])?\.steps\[\]\.kind = (seal-secrets|mark-replica)$/;

describe.each(readReleases())("programs written for $name", ({ surface, cluster }) => {
  const paths = Object.keys(surface.files);
  const oldPlan = JSON.parse(cluster.files["plan.json"] ?? "");
  const hasFormat1 = oldPlan.formatVersion.startsWith("1.");
  let folder: string;
  const quorate = (args: readonly string[]): Promise<Outcome> =>
    commandLine(...args.map((word) => (word.endsWith(".yaml") ? join(folder, word) : word)));

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "quorate-surface-"));
    await unpack({ ...surface.files, ...cluster.files }, folder);
  });
  afterAll(() => rm(folder, { recursive: true }));

  test.each(Object.entries(surface.commands))("%s accepts the same words, with the same defaults", (name, then) => {
    expect(syntaxBreaks(then, commands[name])).toEqual([]);
  });

  test("find every diagnostic code, and no warning has become an error", () => {
    const now: Readonly<Record<string, { readonly severity: string }>> = codes;
    const broken = Object.entries(surface.diagnostics).filter(
      ([code, { severity }]) => ![severity, "warning"].includes(now[code]?.severity ?? "gone"),
    );
    expect(broken).toEqual([]);
  });

  test.each(paths.filter((path) => /^examples\/.*\.yaml$/.test(path)))("%s is valid and plans", (path) => {
    const { spec, diagnostics } = parseClusterFile(surface.files[path] ?? "", path);
    const plan = spec && compareSpecs(null, spec);
    expect([...diagnostics, ...(plan?.diagnostics ?? [])].filter(({ severity }) => severity === "error")).toEqual([]);
    expect(plan?.steps.length).toBeGreaterThan(0);
  });

  test.each(surface.runs.map((run) => [run.args.join(" "), run] as const))(
    "quorate %s has the same exit code, and JSON that fits the old schema",
    async (_, { args, code }) => {
      const { codes, printed } = await quorate(args);
      expect(codes).toEqual([code]);
      if (!args.includes("json")) return;
      const document = JSON.parse(printed);
      const isPlan = args[0] === "plan";
      const problems = violations(surface, isPlan ? "plan" : "validation", document);
      if (!(isPlan && hasFormat1)) expect(problems).toEqual([]);
      else expect(document.formatVersion).toMatch(/^2\./);
    },
  );

  test.each(paths.filter((path) => path.startsWith("schema/")))("%s has lost no key, type or value", (path) => {
    const now = schemaFacts(JSON.parse(readFileSync(path, "utf8")));
    const then = [...schemaFacts(JSON.parse(surface.files[path] ?? ""))];
    expect(then.length).toBeGreaterThan(20);
    // A key of the input may become optional. A key of the output must stay required.
    const isInput = path === "schema/cluster.schema.json";
    const mayChange = (fact: string): boolean =>
      fact.includes(".formatVersion = ") ||
      (isInput && fact.endsWith(" is required")) ||
      (hasFormat1 && renamedSteps.test(fact));
    expect(then.filter((fact) => !now.has(fact) && !mayChange(fact))).toEqual([]);
  });

  test(`a saved plan of format ${oldPlan.formatVersion} ${hasFormat1 ? "is refused with a remedy" : "opens"}`, async () => {
    const reading = readReviewedPlan(join(folder, "plan.json"), "life");
    if (hasFormat1)
      await expect(reading).rejects.toMatchObject({
        code: "plan-format",
        remedy: expect.stringContaining("Make the plan again"),
      });
    else expect(await reading).toMatchObject({ digest: oldPlan.digest, steps: { length: oldPlan.steps.length } });
  });
});

test("the comparison of commands notices each kind of break, and no addition", () => {
  const breaks = (change: (command: Command) => Command): string[] => {
    const syntax = (command: Command) => commandSyntax(command, "x")["x"];
    const then = syntax(new Command().argument("[files...]").option("-o, --out <folder>", "", "out"));
    return then === undefined ? [] : syntaxBreaks(then, syntax(change(new Command())));
  };
  expect(breaks((x) => x.argument("[files...]").option("-o, --out <folder>", "", "out").option("--new"))).toEqual([]);
  expect(breaks((x) => x.argument("<file>").option("--out <folder>", "", "other").requiredOption("--new"))).toEqual([
    "argument 1 accepts less",
    "argument 1 is now required",
    "--out has another default",
    "-o is gone or accepts less",
    "--new is now required",
  ]);
});
