/**
 * `npm run test:claims`: for each claim of test/claims/README.md, breaks a line of the code in a copy of the repository and sees
 * whether the claim's test notices. `-- WORD` runs the mutations that have this word in them. Exit code 1 if a test did not
 * notice, or does not pass to begin with.
 */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Mutation } from "../test/claims/mutation.ts";
import { readMutations } from "./claims/read-mutations.ts";
import { copyRepository } from "./claims/repository-copy.ts";
import { passed, projectOf, Witness } from "./claims/witness.ts";

type Verdict = "noticed" | "not noticed" | "the test fails without it" | "nothing runs with it";

const words = process.argv.slice(2).map((word) => word.toLowerCase());
const isWanted = (mutation: Mutation) =>
  words.every((word) => Object.values(mutation).some((text) => String(text).toLowerCase().includes(word)));
const byTest = Map.groupBy((await readMutations()).filter(isWanted), ({ test }) => test);
const verdicts: Verdict[] = [];

const interrupted = new AbortController();
for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => interrupted.abort());
await using copy = await copyRepository();
const witness = new Witness(copy.directory, interrupted.signal);
try {
  for (const [test, mutations] of byTest) await judgeAll(test, mutations);
} catch (error) {
  if (!interrupted.signal.aborted) throw error;
  console.log("Interrupted");
}

const counts = Object.entries(Object.groupBy(verdicts, (verdict) => verdict));
console.log(`\n${counts.map(([verdict, { length }]) => `${length} ${verdict}`).join(", ") || "Nothing was run"}`);
const isFine = verdicts.length > 0 && verdicts.every((verdict) => verdict === "noticed");
process.exitCode = isFine && !interrupted.signal.aborted ? 0 : 1;

async function judgeAll(test: string, mutations: readonly Mutation[]): Promise<void> {
  const names = [...new Set(mutations.map(({ name }) => name))];
  if (projectOf(test) === "integration") await witness.build();
  const alone = await witness.ask(test, names);
  // Some tests go on from where those before them have ended: then the whole file runs each time.
  const only = names.every((name) => passed(alone, name)) ? names : [];
  const before = only.length > 0 ? alone : await witness.ask(test, []);
  for (const mutation of mutations) {
    const { claim, file, find, name } = mutation;
    const verdict = passed(before, name) ? await judge(mutation, only) : "the test fails without it";
    verdicts.push(verdict);
    console.log(`${verdict === "noticed" ? "✓" : "✗"} ${verdict}: ${claim}`);
    console.log(`    ${file}: ${find.split("\n")[0]?.trim()}\n    ${test}: ${name}`);
  }
}

async function judge({ file, find, replace, test, name }: Mutation, only: readonly string[]): Promise<Verdict> {
  const path = join(copy.directory, file);
  const text = await readFile(path, "utf8");
  await writeFile(
    path,
    text.replace(find, () => replace),
  );
  try {
    // A mutation of the bundle itself would be gone with the next one.
    const isBuilt = projectOf(test) !== "integration" || file.startsWith("dist/") || (await witness.build());
    const ended = isBuilt ? await witness.ask(test, only) : undefined;
    if (ended === undefined) return "nothing runs with it";
    return passed(ended, name) ? "not noticed" : "noticed";
  } finally {
    await writeFile(path, text);
  }
}
