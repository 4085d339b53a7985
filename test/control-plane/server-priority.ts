import { execFile } from "node:child_process";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { ownProcessorGroup } from "../../scripts/test/processor-share.ts";
import type { Place } from "../../src/local-cloud/namespaces/place.ts";

/** For all processes of a program together. Each machine has 1024, and so has each client. */
const shares = { etcd: 32768, "kube-apiserver": 8192 };

/**
 * Gives etcd and the API servers of a lab's machines priority for the processors, until the returned function is called. Real
 * machines have cores of their own. Here all share two, and a busy one lets the others' servers wait for seconds. Needs cgroup v1.
 */
export async function prioritizeServers({ prefix }: Place): Promise<() => void> {
  const own = await ownProcessorGroup();
  if (own === undefined) return () => {};
  const move = async (program: string, weight: number) => {
    const { stdout } = await promisify(execFile)("pgrep", ["--exact", program]);
    // The lab removes all groups with its prefix.
    const group = join(own, `${prefix}${program}`);
    await mkdir(group, { recursive: true });
    await writeFile(join(group, "cpu.shares"), String(weight));
    for (const pid of stdout.trim().split("\n")) {
      const now = /:cpu[,:].*/.exec(await readFile(`/proc/${pid}/cgroup`, "utf8"))?.[0] ?? "";
      if (now.includes(prefix) && !now.endsWith(program)) await writeFile(join(group, "cgroup.procs"), pid);
    }
  };
  // Processes come and go, and there may be none.
  const moveAll = () => Promise.allSettled(Object.entries(shares).map(([program, weight]) => move(program, weight)));
  const timer = setInterval(moveAll, 3000);
  return () => clearInterval(timer);
}
