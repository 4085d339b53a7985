import { createHash } from "node:crypto";
import { backupPrefix } from "../../backup/backup.ts";
import { parseBackupSettings } from "../../cluster/file/backup.ts";
import { metadataKey } from "../../topology/names.ts";
import type { StatusReport } from "../../topology/status-report.ts";
import { CloudError } from "../cloud-error.ts";
import type { Machine } from "../driver.ts";
import { type Etcd, hasQuorum, voters } from "./etcd.ts";
import { clusterName } from "./machine-metadata.ts";
import type { World } from "./world.ts";

/** Uploads a backup of a cluster if one is due, as its first living follower or else its leader. */
export function backUp(world: World, key: string, retryMs: number): void {
  const [etcd, alive, now] = [world.etcd(key), world.alive(key), world.now()];
  if (!hasQuorum(etcd, alive) || now < (etcd.backupFailure?.retryAt ?? 0)) return;
  const machines = world.machines().filter((each) => world.keyOf(each) === key);
  const [member] = voters(etcd)
    .filter(({ id }) => alive.has(id))
    .toSorted((a, b) => Number(a.id === etcd.leader) - Number(b.id === etcd.leader) || a.name.localeCompare(b.name));
  const machine = machines.find((each) => world.dataOf(each)?.memberId === member?.id);
  const settings = parseBackupSettings(machine?.metadata[metadataKey.backup]);
  if (machine === undefined || settings === undefined) return;
  const { bucket, everySeconds } = settings;
  const last = etcd.backup?.bucket === bucket ? etcd.backup.takenAt : Number.NEGATIVE_INFINITY;
  if (now - last < everySeconds * 1000 || !machines.some((each) => world.serves(each))) return;
  const isFirstOf = (ms: number): boolean => Math.floor(last / ms) !== Math.floor(now / ms);
  const tier = isFirstOf(86_400_000) ? "daily" : isFirstOf(3_600_000) ? "hourly" : "recent";
  // Nobody writes to a simulated cluster, but the agent's own record raises the revision.
  const revision = (etcd.revision ?? 0) + 1;
  const update = (change: Partial<Etcd>): unknown => world.clusters.set(key, { ...world.etcd(key), ...change });
  try {
    const id = upload(world, machine, { bucket, tier, revision });
    update({ revision, backup: { bucket, id, takenAt: now, revision }, backupFailure: undefined });
  } catch (error) {
    if (!(error instanceof CloudError)) throw error;
    const retryAt = now + retryMs * (error.code === 403 ? 1 : 25);
    update({ backupFailure: { error: `the bucket ${bucket} answers ${error.code}`, retryAt } });
  }
}

/** Returns an instance's report of backups. */
export function backupReport(world: World, machine: Machine): NonNullable<StatusReport["backup"]> | null {
  const settings = parseBackupSettings(machine.metadata[metadataKey.backup]);
  if (settings === undefined) return null;
  const { backup, backupFailure } = world.etcd(world.keyOf(machine));
  const error = backupFailure?.error ?? null;
  if (backup?.bucket !== settings.bucket) return { id: null, ageSeconds: null, revision: null, error };
  const { id, revision, takenAt } = backup;
  return { id, ageSeconds: Math.floor((world.now() - takenAt) / 1000), revision, error };
}

/** The content is JSON in place of a database, with etcd's hash at its end. Returns the ID. Throws CloudError. */
function upload(world: World, machine: Machine, backup: { bucket: string; tier: string; revision: number }): string {
  const { bucket, tier, revision } = backup;
  const owner = { project: machine.project, cluster: clusterName(machine) ?? "" };
  const takenAt = new Date(world.now()).toISOString().replace(/\.\d+/, "");
  const id = `${takenAt.replace(/[-:]/g, "")}-${machine.name}`;
  const database = Buffer.from(JSON.stringify({ simulated: true, ...owner, revision }).padEnd(512));
  const snapshot = Buffer.concat([database, createHash("sha256").update(database).digest()]);
  const metadata = {
    ...{ format: "1", ...owner, instance: machine.name, takenAt, revision: String(revision), keyGeneration: "1" },
    sha256: createHash("sha256").update(snapshot).digest("hex"),
    etcdVersion: machine.metadata[metadataKey.etcdVersion],
    kubernetesVersion: machine.metadata[metadataKey.kubeletVersion] ?? machine.metadata[metadataKey.kubernetesVersion],
  };
  const part = "--snapshot\r\nContent-Type: application/";
  const head = `${part}json\r\n\r\n${JSON.stringify({ metadata })}\r\n${part}octet-stream\r\n\r\n`;
  const { status } = world.host.callStorage(machine, {
    method: "POST",
    path: `/upload/storage/v1/b/${bucket}/o`,
    query: { uploadType: "multipart", name: `${backupPrefix(tier, owner)}${id}.db`, ifGenerationMatch: "0" },
    headers: { "content-type": "multipart/related; boundary=snapshot" },
    content: Buffer.concat([Buffer.from(head), snapshot, Buffer.from("\r\n--snapshot--\r\n")]),
  });
  if (status !== 200) throw new CloudError(status || 503, "backendError", "The upload failed.");
  return id;
}
