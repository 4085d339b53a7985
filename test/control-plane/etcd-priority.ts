import { execFile } from "node:child_process";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { ownProcessorGroup } from "../../scripts/test/processor-share.ts";
import type { Place } from "../../src/local-cloud/namespaces/place.ts";

/**
 * Lets the etcd members of a lab's machines run before its other processes, until the returned function is called. Real machines
 * have cores of their own. Here all share two, and a leader that waits a second for one loses its election. Needs cgroup v1.
 */
export async function prioritizeEtcd({ prefix }: Place): Promise<() => void> {
  const own = await ownProcessorGroup();
  if (own === undefined) return () => {};
  // The lab removes all groups with its prefix.
  const group = join(own, `${prefix}etcd`);
  const admit = async () => {
    const { stdout } = await promisify(execFile)("pgrep", ["--exact", "etcd"]);
    await mkdir(group, { recursive: true });
    await writeFile(join(group, "cpu.shares"), "32768");
    for (const pid of stdout.trim().split("\n")) {
      const now = /:cpu[,:].*/.exec(await readFile(`/proc/${pid}/cgroup`, "utf8"))?.[0] ?? "";
      if (now.includes(prefix) && !now.endsWith("-etcd")) await writeFile(join(group, "cgroup.procs"), pid);
    }
  };
  // Members come and go, and there may be none.
  const timer = setInterval(() => admit().catch(() => {}), 3000);
  return () => clearInterval(timer);
}
