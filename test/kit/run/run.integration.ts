import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "@jest/globals";
import { canMakeNamespaces } from "../local-cloud/namespace-cloud.ts";

const program = join(import.meta.dirname, "reused-pid-program.ts");

(canMakeNamespaces ? test : test.skip)("killing a run that has ended spares the program that has its ID by now", () => {
  const words = ["--pid", "--fork", "--kill-child", "--mount-proc", process.execPath, program];
  const said = execFileSync("unshare", words, { encoding: "utf8", timeout: 240_000 });
  expect(JSON.parse(said)).toEqual({ hasSamePid: true, code: 0, signal: null });
});
