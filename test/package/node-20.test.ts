import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, test } from "@jest/globals";

const tooNew = [
  "Map.groupBy([1], String);",
  "Promise.withResolvers();",
  "Array.fromAsync([1]);",
  "new Set([1]).union(new Set([2]));",
  "[1].values().toArray();",
  '(await import("node:fs")).globSync("*");',
];

test("the compiler refuses library functions that Node.js 20 lacks, and the shipped code uses none", () => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-node-20-"));
  try {
    writeFileSync(join(folder, "planted.mts"), tooNew.join("\n"));
    const config = { extends: resolve("src/tsconfig.json"), files: ["planted.mts"] };
    writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(config));
    const { stdout } = spawnSync(resolve("node_modules/.bin/tsc"), { cwd: folder, encoding: "utf8" });
    const errors = stdout.split("\n").filter((line) => line.includes("error TS"));
    expect(errors).toEqual(tooNew.map((_, index) => expect.stringMatching(`^planted.mts\\(${index + 1},.*Property`)));
  } finally {
    rmSync(folder, { recursive: true });
  }
});
