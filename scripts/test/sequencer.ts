import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type jest from "@jest/test-sequencer";

// Its types describe only what `require` gets.
const { default: JestSequencer }: typeof jest = createRequire(import.meta.url)("@jest/test-sequencer");

type Tests = Parameters<jest.default["sort"]>[0];

/**
 * Starts the files that run Terraform on a cloud before all others, which take seconds and fill the gaps at the end. In a fresh
 * clone Jest knows no times and goes by size, so that a short file of many minutes would run last, and alone.
 */
export default class Sequencer extends JestSequencer {
  override async sort(tests: Tests): Promise<Tests> {
    const sorted = await super.sort(tests);
    const long = sorted.filter(({ path }) => isLong(path));
    return [...long, ...sorted.filter((test) => !long.includes(test))];
  }
}

function isLong(path: string): boolean {
  return path.includes("/test/workflow/") || /\bpatience\b/.test(readFileSync(path, "utf8"));
}
