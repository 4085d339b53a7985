import { expect } from "@jest/globals";
import type { Workbench } from "../kit/run/workbench.ts";

/** Applies a file, and expects success. */
export async function expectApplied(bench: Workbench, file: string, env: NodeJS.ProcessEnv = {}): Promise<void> {
  const { code, stderr } = await bench.quorate(["apply", file, "--yes", "--gate-timeout", "60"], env);
  expect({ code, stderr: code === 0 ? "" : stderr }).toEqual({ code: 0, stderr: "" });
}

/** Expects that a verified plan of the file has no step, and so no drift either. */
export async function expectEmptyPlan(bench: Workbench, file: string): Promise<void> {
  const { code, stdout, stderr } = await bench.quorate(["plan", file, "--verify", "--details"]);
  expect({ code, said: code === 0 ? "" : stdout + stderr }).toEqual({ code: 0, said: "" });
  expect(stdout).toContain("verified against refreshed state");
}
