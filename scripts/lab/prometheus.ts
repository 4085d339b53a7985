import { execFile } from "node:child_process";
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { buildOnce } from "../go/build-once.ts";

const execute = promisify(execFile);
const packages = ["prometheus", "prometheus-alertmanager"];

/**
 * Returns the folder with Debian's prometheus, promtool and prometheus-alertmanager. The packages are only unpacked into the user's
 * cache, so that their services do not start. Needs root and apt-get.
 */
export async function ensurePrometheus(log: (line: string) => void): Promise<string> {
  const home = await buildOnce({
    what: "Prometheus",
    kind: "prometheus",
    inputs: { packages },
    log,
    build: async (cwd) => {
      log(`downloading ${packages.join(", ")}: once`);
      await execute("apt-get", ["update", "--quiet"]);
      await execute("apt-get", ["download", ...packages], { cwd });
      for (const name of (await readdir(cwd)).filter((each) => each.endsWith(".deb"))) {
        await execute("dpkg-deb", ["--extract", name, "."], { cwd });
        await rm(join(cwd, name));
      }
    },
  });
  return join(home, "usr/bin");
}
