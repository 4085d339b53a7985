import { randomUUID } from "node:crypto";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** Where plans are written for a later step to upload. */
export function planDirectory(env: NodeJS.ProcessEnv): string {
  return join(env["RUNNER_TEMP"] || tmpdir(), "quorate", "plan");
}

/** Where Terraform works, beside but never in a checkout. */
export function workDirectory(env: NodeJS.ProcessEnv): string {
  return join(env["RUNNER_TEMP"] || tmpdir(), "quorate", "work");
}

/**
 * Returns where Terraform is installed: its archive in the runner's tool cache, which outlives the job, and the program in a
 * folder of this process alone.
 */
export function terraformDirectories(env: NodeJS.ProcessEnv): { readonly archives: string; readonly programs: string } {
  const temporary = env["RUNNER_TEMP"] || tmpdir();
  return {
    archives: join(env["RUNNER_TOOL_CACHE"] || temporary, "quorate-terraform"),
    programs: join(temporary, `quorate-terraform-${randomUUID()}`),
  };
}
