import { readdir, rmdir } from "node:fs/promises";
import { join } from "node:path";

/**
 * Removes the control groups of a name, which may end in `*`, and those in them. Their last processes must have ended. Groups of
 * other instances and clouds may go while it looks.
 */
export async function removeControlGroups(name: string, below = "/sys/fs/cgroup"): Promise<void> {
  const entries = (await readdir(below, { withFileTypes: true }).catch(unlessGone)) ?? [];
  for (const entry of entries.filter((each) => each.isDirectory())) {
    const group = join(below, entry.name);
    const isMeant = name.endsWith("*") ? entry.name.startsWith(name.slice(0, -1)) : entry.name === name;
    await removeControlGroups(isMeant ? "*" : name, group);
    if (isMeant) await rmdir(group).catch(unlessGone);
  }
}

function unlessGone(error: NodeJS.ErrnoException): undefined {
  // The kernel says "no such device" of a group that it is removing.
  if (error.code !== "ENOENT" && error.code !== "ENODEV") throw error;
}
