import { open } from "node:fs/promises";
import { join } from "node:path";
import { BackupError, chooseBackup } from "../../backup/backup.ts";
import { countObjects, type DrillResult } from "../../backup/drill-result.ts";
import { duration, isOverdue } from "../../backup/state.ts";
import type { BackupSettings } from "../../cluster/file/backup.ts";
import type { Clock } from "../ports.ts";
import { type BackupStore, listBackups, verifyBackup } from "./backups.ts";

/** Restores a snapshot into an etcd of its own, and returns all keys at a revision, or why etcd refuses. */
export type ReadSnapshot = (
  file: string,
  revision: number,
) => Promise<{ readonly keys: readonly string[] } | { readonly refused: string }>;

export interface DrillOptions {
  readonly store: BackupStore;
  readonly settings: BackupSettings;
  /** The backup to try, whatever its age. Without it the newest one, which must be recent. */
  readonly id?: string | undefined;
  /** An empty folder that only this user can read. */
  readonly folder: string;
  /** Provides an etcd that reads this version's data. The time that this takes does not count. */
  readonly etcd: (version: string) => Promise<ReadSnapshot>;
  /** True on a local cloud, whose simulated instances upload no databases. */
  readonly maySimulate: boolean;
  readonly clock: Clock;
}

/** Proves that a backup can be restored. Only reads the bucket. Throws a BackupError if it is missing, old or damaged. */
export async function drill(options: DrillOptions): Promise<DrillResult> {
  const { store, settings, id, folder, clock } = options;
  const started = clock.now();
  const backup = chooseBackup(await listBackups(store), id);
  const ageSeconds = Math.max(0, Math.floor((started - Date.parse(backup.takenAt)) / 1000));
  if (id === undefined && isOverdue(ageSeconds, settings))
    throw new BackupError("old-backup", `The newest backup, ${backup.id}, is ${duration(ageSeconds)} old`);
  const path = join(folder, "snapshot.db");
  const file = await open(path, "wx", 0o600);
  let start: string | undefined;
  await verifyBackup(store, backup, (chunk) => {
    start ??= Buffer.from(chunk.subarray(0, 32)).toString();
    return file.appendFile(chunk);
  }).finally(() => file.close());
  const downloadMs = clock.now() - started;
  if (options.maySimulate && start?.startsWith('{"simulated":true'))
    return { backup, ageSeconds, seconds: downloadMs / 1000, objects: null };
  const read = await options.etcd(backup.etcdVersion);
  const provided = clock.now();
  const restored = await read(path, backup.revision);
  if ("refused" in restored)
    throw new BackupError("damaged-backup", `Backup ${backup.id} cannot be restored: ${restored.refused}`);
  if (!restored.keys.includes("/registry/namespaces/kube-system"))
    throw new BackupError("damaged-backup", `Backup ${backup.id} holds no Kubernetes cluster`);
  const seconds = (downloadMs + clock.now() - provided) / 1000;
  return { backup, ageSeconds, seconds, objects: countObjects(restored.keys) };
}
