import { randomUUID } from "node:crypto";
import { hostname, userInfo } from "node:os";
import { setTimeout } from "node:timers/promises";
import type { WorkflowAttempt } from "../workflow/lock/lock-record.ts";
import type { Owner, SteadyClock } from "../workflow/ports.ts";
import { identityOf, isGone } from "./process-identity.ts";

export const systemClock: SteadyClock = {
  now: () => Date.now(),
  elapsed: () => performance.now(),
  sleep: async (ms, signal) => {
    await setTimeout(ms, undefined, { signal }).catch(() => undefined);
  },
};

/** `user@host`, as Terraform writes it into its locks. */
export function thisUser(): string {
  return `${userName()}@${hostname()}`;
}

/** Returns the user's name, or the ID of a user that has none, as in a container started with `--user`. */
function userName(): string {
  try {
    return userInfo().username;
  } catch {
    return String(process.getuid?.() ?? "unknown");
  }
}

/** A new run in this process. */
export async function newRun(env: NodeJS.ProcessEnv): Promise<Owner> {
  return {
    runId: randomUUID(),
    who: thisUser(),
    host: hostname(),
    pid: process.pid,
    process: await identityOf("self"),
    workflow: workflowOf(env),
    isGone,
  };
}

/** The attempt of a workflow's run that this process is part of; undefined outside GitHub Actions. */
function workflowOf(env: NodeJS.ProcessEnv): WorkflowAttempt | undefined {
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository } = env;
  const [run, attempt] = [Number(env["GITHUB_RUN_ID"]), Number(env["GITHUB_RUN_ATTEMPT"])];
  return server && repository && run > 0 && attempt > 0 ? { server, repository, run, attempt } : undefined;
}
