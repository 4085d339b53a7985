import { resolve } from "node:path";
import * as z from "zod";
import { type Daemon, findDaemon } from "../../local-cloud/daemon.ts";
import { listFaults } from "../../local-cloud/faults/client.ts";
import type { ExitCode } from "../exit.ts";
import type { Screen } from "../screen.ts";
import { driverOf, drivers, readLab } from "./lab.ts";
import { warnOfOtherRelease } from "./other-release.ts";
import { cloudDirectory, urlInShell } from "./which-cloud.ts";

const journalShape = z.object({
  facts: z.object({
    clusters: z.array(z.object({ project: z.string(), name: z.string(), voters: z.array(z.string()) })),
  }),
});

/** `quorate local status`: whether a local cloud runs, what is in it, and what this shell speaks to. 1: none runs. */
export async function statusLocal(screen: Screen, env = process.env): Promise<ExitCode> {
  const directory = await cloudDirectory(env);
  const daemon = await findDaemon(directory);
  const shell = urlInShell(env);
  const rows: (readonly [string, string])[] = [
    ["Local cloud", daemon === null ? "not running" : `running at ${daemon.url} (process ${daemon.pid})`],
    ["Kept in", resolve(directory)],
    ["This shell", `uses ${shellUse(shell, daemon)}`],
  ];
  if (daemon !== null) {
    await warnOfOtherRelease(daemon.url, screen);
    const faults = (await listFaults(directory)) ?? [];
    rows.push(
      ["Replicas", drivers[driverOf(readLab(directory))]],
      ["Clusters", (await clusters(daemon)).join(", ") || "none"],
      ["Faults", faults.length === 0 ? "none" : `${faults.length}; list them with: quorate local inject --list`],
    );
  }
  screen.print(rows.map(([name, value]) => `${name.padEnd(13)}${value}\n`).join(""));
  if (daemon === null || daemon.url !== shell)
    screen.tell('\nTo use it in this shell: eval "$(quorate local start)"\n');
  return daemon === null ? 1 : 0;
}

function shellUse(shell: string | undefined, daemon: Daemon | null): string {
  if (shell === undefined) return "Google Cloud, not the local cloud";
  return shell === daemon?.url ? "the local cloud" : `a local cloud at ${shell}, which is not running`;
}

/** Such as `prod (3 voters, project acme-prod)`. */
async function clusters({ url }: Daemon): Promise<readonly string[]> {
  const response = await fetch(`${url}/local/v1/journal?since=${Number.MAX_SAFE_INTEGER}`);
  const { facts } = journalShape.parse(await response.json());
  return facts.clusters.map(
    ({ name, project, voters }) =>
      `${name} (${voters.length} voter${voters.length === 1 ? "" : "s"}, project ${project})`,
  );
}
