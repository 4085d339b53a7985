import { mkdir, readFile, rmdir } from "node:fs/promises";
import { join } from "node:path";

/** A control group: all processes in it together have the claim to the processors that one program has. */
export interface ProcessorShare {
  /** The words before a command that is to run in it. */
  readonly launcher: readonly string[];
  remove(): Promise<void>;
}

/**
 * Makes one below this process's own; undefined where that cannot be done: without root, and without cgroup v1. `nice` is no
 * substitute: Linux compares it only within a session, and each Terraform has its own.
 */
export async function processorShare(): Promise<ProcessorShare | undefined> {
  const own = await ownProcessorGroup();
  if (own === undefined) return undefined;
  const group = join(own, `quorate-test-${process.pid}`);
  return mkdir(group).then(
    () => ({
      launcher: ["sh", "-c", 'echo $$ >"$0/cgroup.procs" && exec "$@"', group],
      remove: () => rmdir(group),
    }),
    () => undefined,
  );
}

/** Returns the folder of this process's group in cgroup v1's cpu hierarchy, if there is one. */
export async function ownProcessorGroup(): Promise<string | undefined> {
  const groups = await readFile("/proc/self/cgroup", "utf8").catch(() => "");
  const own = /^\d+:cpu(?:,cpuacct)?:(.*)$/m.exec(groups)?.[1];
  return own && join("/sys/fs/cgroup/cpu", own);
}
