import { unlink } from "node:fs/promises";
import { join } from "node:path";
import { checkOut } from "../scripts/release/check-out.ts";
import { wallMs } from "./measure.ts";

/** A bundled command line. */
export interface Program {
  /** Appended to the names of its rows; empty for the checkout's own. */
  readonly suffix: string;
  readonly path: string;
}

/** Bundles the checkout into `folder`, and then each baseline, a tag or commit, with its own packages and build script. */
export async function buildPrograms(folder: string, baselines: readonly string[]): Promise<Program[]> {
  const programs = [{ suffix: "", path: await build(join(import.meta.dirname, ".."), folder) }];
  for (const [at, name] of baselines.entries()) {
    const source = join(folder, `baseline-${at}`);
    await checkOut(name, source);
    // The packages are part of what is measured, so the link to those of this checkout goes.
    await unlink(join(source, "node_modules"));
    await wallMs({ program: "npm", args: ["ci", "--ignore-scripts", "--no-audit"], cwd: source });
    programs.push({ suffix: `, at ${name}`, path: await build(source, `${source}-dist`) });
  }
  return programs;
}

async function build(source: string, out: string): Promise<string> {
  await wallMs({ program: process.execPath, args: [join("scripts", "build.ts"), "--out", out], cwd: source });
  return join(out, "cli.js");
}
