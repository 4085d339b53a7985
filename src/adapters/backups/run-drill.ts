import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { DrillResult } from "../../backup/drill-result.ts";
import type { ClusterSpec } from "../../cluster/cluster-spec.ts";
import { backupSettingsOf } from "../../cluster/file/backup.ts";
import { backupSection } from "../../workflow/backups/backups.ts";
import { drill } from "../../workflow/backups/drill.ts";
import { cloudName } from "../cloud-name.ts";
import { ClusterAccess } from "../cluster-access.ts";
import { systemClock } from "../system.ts";
import { etcdReleaseFor, provideEtcd } from "../toolchain/install-etcd.ts";
import { scratchEtcd } from "./scratch-etcd.ts";

export interface DrillRun {
  readonly env: NodeJS.ProcessEnv;
  /** Keeps etcd's archive between runs. */
  readonly archives: string;
  readonly id?: string | undefined;
  readonly signal: AbortSignal;
  log(line: string): void;
}

/** Runs a drill in a temporary folder, and removes the cluster's data from this machine afterwards. */
export async function runDrill(spec: ClusterSpec, { env, archives, id, signal, log }: DrillRun): Promise<DrillResult> {
  const settings = backupSettingsOf(backupSection(spec));
  const folder = await mkdtemp(join(env["RUNNER_TEMP"] || tmpdir(), "quorate-drill-"));
  try {
    return await drill({
      ...{ settings, id, folder, clock: systemClock, maySimulate: cloudName(env).isLocal },
      store: new ClusterAccess(env, folder).backups(spec, signal),
      etcd: async (version) =>
        scratchEtcd(await provideEtcd(env, { archives, programs: folder, log }, etcdReleaseFor(version)), signal),
    });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
