import { globSync } from "node:fs";
import { createRequire, registerHooks } from "node:module";
import { join } from "node:path";
import { INSTRUMENTER_CONSTANTS, type InstrumenterContext } from "@stryker-mutator/api/core";
import { PluginKind } from "@stryker-mutator/api/plugin";
import {
  type DryRunOptions,
  type DryRunResult,
  DryRunStatus,
  type MutantRunOptions,
  type MutantRunResult,
  MutantRunStatus,
  type TestRunner,
  TestStatus,
} from "@stryker-mutator/api/test-runner";
import { getState } from "jest-circus";

/**
 * The tests that mutants of `src/plan`, `src/change` and `src/topology` face, in the order in which they run: first those
 * that fail fast, the oracle last. Tests that go through thousands of plans, or make configurations of them, are not among
 * them: the oracle's small part takes their place.
 */
const files = [
  "test/proof/scenarios/*.test.ts",
  "test/{topology,plan,addons}/**/*.test.ts",
  "test/change/**/*.test.ts",
  "test/workflow/deletion/*.test.ts",
  "test/mutation/*.mutation.ts",
];

const loadFile = createRequire(import.meta.url);

type Block = ReturnType<typeof getState>["rootDescribeBlock"];
type Test = Extract<Block["children"][number], { type: "test" }>;

interface Known {
  readonly id: string;
  readonly run: () => Promise<string | undefined>;
}

/**
 * Runs Jest's tests for Stryker in one process that loads them once. Jest itself loads every module again for every mutant,
 * which takes a hundred times longer than the tests.
 */
class TestsLoadedOnce implements TestRunner {
  private tests: readonly Known[] | undefined;

  /**
   * No mutant is active while files are loaded (`ignoreStatic`), so there is nothing to load again. Stryker would start a new process
   * for each mutant of code that some test file also calls at its top.
   */
  capabilities() {
    return { reloadEnvironment: true };
  }

  async dryRun(_: DryRunOptions): Promise<DryRunResult> {
    const tests = this.load();
    const results = [];
    for (const { id, run } of tests) {
      context().currentTestId = id;
      const start = performance.now();
      const failure = await run();
      const told = { id, name: id, timeSpentMs: performance.now() - start };
      if (failure === undefined) results.push({ ...told, status: TestStatus.Success as const });
      else results.push({ ...told, status: TestStatus.Failed as const, failureMessage: failure });
    }
    delete context().currentTestId;
    const { mutantCoverage } = context();
    return { status: DryRunStatus.Complete, tests: results, ...(mutantCoverage && { mutantCoverage }) };
  }

  async mutantRun(options: MutantRunOptions): Promise<MutantRunResult> {
    const { activeMutant, mutantActivation, testFilter, hitLimit } = options;
    if (mutantActivation !== "runtime") throw new Error("the tests are loaded once, without a mutant");
    this.load();
    Object.assign(context(), { activeMutant: activeMutant.id, hitCount: 0, hitLimit });
    const killed = (test: string, failureMessage: string): MutantRunResult => ({
      status: MutantRunStatus.Killed,
      killedBy: [test],
      failureMessage,
      nrOfTests: 1,
    });
    let count = 0;
    try {
      for (const { id, run } of this.load()) {
        if (testFilter !== undefined && !testFilter.includes(id)) continue;
        const failure = await run();
        if (failure !== undefined) return killed(id, failure);
        count += 1;
      }
      return { status: MutantRunStatus.Survived, nrOfTests: count };
    } catch (error) {
      return killed("loading the tests", String(error));
    } finally {
      delete context().activeMutant;
    }
  }

  private load(): readonly Known[] {
    if (this.tests !== undefined) return this.tests;
    for (const pattern of files) {
      for (const file of globSync(pattern).toSorted()) loadFile(join(process.cwd(), file));
    }
    this.tests = known(getState().rootDescribeBlock, "");
    return this.tests;
  }
}

/** Tests by their full name; several may have the same. */
function known(block: Block, prefix: string): Known[] {
  return block.children.flatMap((child, place) => {
    const id = `${prefix}${child.name}`;
    return child.type === "test" ? [{ id: `${id} #${place}`, run: () => attempt(child) }] : known(child, `${id} › `);
  });
}

/** Its failure, if it fails. */
async function attempt(test: Test): Promise<string | undefined> {
  try {
    for (const hook of hooks(test.parent, "beforeEach")) await hook();
    await (test.fn as () => unknown)();
    for (const hook of hooks(test.parent, "afterEach")) await hook();
    return undefined;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

function hooks(block: Block | undefined, type: "beforeEach" | "afterEach"): (() => unknown)[] {
  if (block === undefined) return [];
  const own = block.hooks.filter((hook) => hook.type === type).map(({ fn }) => fn as () => unknown);
  return [...hooks(block.parent, type), ...own];
}

function context(): InstrumenterContext {
  const everything = globalThis as { [INSTRUMENTER_CONSTANTS.NAMESPACE]?: InstrumenterContext };
  const made = everything[INSTRUMENTER_CONSTANTS.NAMESPACE] ?? {};
  everything[INSTRUMENTER_CONSTANTS.NAMESPACE] = made;
  return made;
}

registerHooks({
  resolve: (specifier, from, next) =>
    next(specifier === "@jest/globals" ? new URL("./jest-globals.ts", import.meta.url).href : specifier, from),
});

export const strykerPlugins = [{ kind: PluginKind.TestRunner, name: "loaded-once", injectableClass: TestsLoadedOnce }];
