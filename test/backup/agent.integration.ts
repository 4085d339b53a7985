import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "@jest/globals";
import { ensureKubernetes } from "../../scripts/kubernetes/programs.ts";
import { runDrill } from "../../src/adapters/backups/run-drill.ts";
import { ClusterAccess } from "../../src/adapters/cluster-access.ts";
import { type Backup, chooseBackup } from "../../src/backup/backup.ts";
import type { DrillResult } from "../../src/backup/drill-result.ts";
import type { ClusterSpec } from "../../src/cluster/cluster-spec.ts";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { environmentOf } from "../../src/local-cloud/local-cloud.ts";
import { type StatusReport, statusReport } from "../../src/topology/status-report.ts";
import { listBackups, verifyBackup } from "../../src/workflow/backups/backups.ts";
import { EtcdCluster } from "../bootstrap/etcd-cluster.ts";
import { clusterText } from "../kit/cluster/cluster-text.ts";
import { backupBucket as bucket, putBackup, withHash } from "../kit/local-cloud/backups.ts";
import { eachTest } from "../kit/local-cloud/client.ts";
import { ask } from "../kit/python.ts";

const testMs = 300_000;
const names = ["life-b", "life-c", "life-d"];
const text = clusterText({ zones: "bcd", backupBucket: bucket });
const spec = parseClusterFile(text, "life.yaml").spec as ClusterSpec;
const folder = mkdtempSync(join(tmpdir(), "quorate-backup-"));
const local = eachTest();
let programs: string;
let etcd: EtcdCluster;
let metadata: Server;
let leader: string;
let first: string;
let second: string;

beforeAll(async () => {
  programs = await ensureKubernetes({ log: (line) => process.stderr.write(`${line}\n`) });
  etcd = await EtcdCluster.start(programs, names);
  leader = await etcd.leader();
  [first = "", second = ""] = names.filter((name) => name !== leader);
  const answers = { token: { access_token: "local" }, backup: { bucket, everySeconds: 300 } };
  metadata = createServer(({ url }, out) =>
    out.end(JSON.stringify(answers[url?.endsWith("token") ? "token" : "backup"])),
  );
  await new Promise<void>((done) => metadata.listen(0, "127.0.0.1", done));
}, 1_200_000);
beforeEach(() => etcd.etcdctl(leader, "del", "--prefix", "/quorate/"));
afterAll(async () => {
  metadata.close();
  await etcd.close();
  rmSync(folder, { recursive: true });
});

const env = (): NodeJS.ProcessEnv => ({
  ...environmentOf(local.client.cloud.url),
  QUORATE_ETCD: programs,
  RUNNER_TEMP: folder,
});
const store = () => new ClusterAccess(env(), folder).backups(spec);
const drill = (): Promise<DrillResult> =>
  runDrill(spec, { env: env(), archives: folder, signal: new AbortController().signal, log: () => {} });

/** Returns a member's reports, as their readers see them. */
async function turns(name: string, more: object = {}): Promise<readonly StatusReport["backup"][]> {
  const reports = await etcd.python(name, "backup.py", more, {
    QUORATE_METADATA_URL: `http://127.0.0.1:${(metadata.address() as AddressInfo).port}`,
    QUORATE_STORAGE_URL: local.client.cloud.url,
    QUORATE_SNAPSHOT_FILE: join(folder, "backup.db"),
  });
  return (reports as unknown[]).map((report) => statusReport.shape.backup.parse(report));
}

async function download(): Promise<{ backup: Backup; snapshot: Buffer; file: string }> {
  const backup = chooseBackup(await listBackups(store()));
  const chunks: Uint8Array[] = [];
  await verifyBackup(store(), backup, async (chunk) => chunks.push(chunk));
  const [snapshot, file] = [Buffer.concat(chunks), join(folder, "downloaded.db")];
  writeFileSync(file, snapshot);
  return { backup, snapshot, file };
}

const revision = async (): Promise<number> =>
  JSON.parse(await etcd.etcdctl(leader, "get", "/", "--write-out=json")).header.revision;

test("C4: a snapshot is read slowly, but so that its upload ends within the interval and the time limit", async () => {
  const cases = [
    [1e8, 300],
    [1.5e9, 300],
    [1.5e9, 60],
    [9e9, 3600],
  ];
  expect(await ask("from quorate.backup.snapshot import rate_for as answer", cases)).toEqual([5e6, 1e7, 5e7, 2e7]);
});

test(
  "C4: an etcd that holds no cluster yet is not backed up",
  async () => {
    expect(await turns(first)).toMatchObject([{ id: null, error: null }]);
  },
  testMs,
);

test(
  "C4: the first follower uploads a snapshot that etcdutl accepts, and a drill restores it",
  async () => {
    const pods = Array.from({ length: 12 }, (_, at) => `pods/shop/web-${at}`);
    const keys = ["configmaps/kube-system/kubeadm-config", "namespaces/kube-system", "minions/life-b", ...pods];
    // Large values give the database branch pages and overflow pages.
    for (const key of [...keys, "example.com/widgets/shop/one", "services/specs/shop/web", "masterleases/10.0.0.2"])
      await etcd.etcdctl(leader, "put", `/registry/${key}`, "x".repeat(20_000));
    for (const name of [leader, second]) expect(await turns(name)).toMatchObject([{ id: null }]);

    const written = await revision();
    const reports = await turns(first, { turns: 2 });
    const { backup, file } = await download();
    const status = execFileSync(join(programs, "etcdutl"), ["snapshot", "status", file, "-w", "json"], {
      stdio: "pipe",
    });
    expect(JSON.parse(status.toString()).revision).toBe(written);
    expect(backup).toMatchObject({ revision: written, tier: "daily", id: expect.stringContaining(first) });
    const known = { id: backup.id, revision: written, error: null };
    expect([...reports, ...(await turns(leader, { standsIn: true }))]).toMatchObject([known, known, known]);
    expect(await listBackups(store())).toHaveLength(1);

    const objects = { pods: 12, configmaps: 1, namespaces: 1, nodes: 1, services: 1, "widgets.example.com": 1 };
    expect((await drill()).objects).toEqual(objects);
    expect(readdirSync(folder)).toEqual(["downloaded.db"]);
  },
  testMs,
);

test(
  "C4: the revision is etcd's own after a compaction that follows a deletion",
  async () => {
    await etcd.etcdctl(leader, "del", "/registry/pods/shop/web-0");
    const compacted = await revision();
    await etcd.etcdctl(leader, "compaction", "--physical", String(compacted));
    expect(await turns(second, { standsIn: true })).toMatchObject([{ revision: compacted }]);
    expect((await drill()).objects).toMatchObject({ pods: 11 });
  },
  testMs,
);

test(
  "C4: a drill fails if the hashes hold but the revision, the database or the age is wrong",
  async () => {
    await turns(first);
    const { backup, snapshot } = await download();
    const { cloud } = local.client;
    const later = (seconds: number): Date => new Date(Date.now() + seconds * 1000);
    await putBackup(cloud, { snapshot, takenAt: later(10), metadata: { revision: String(backup.revision + 1) } });
    await expect(drill()).rejects.toThrow(/cannot be restored: .*future revision/);
    await putBackup(cloud, { snapshot, takenAt: later(20), metadata: { revision: String(backup.revision - 1) } });
    await expect(drill()).rejects.toMatchObject({ code: "damaged-backup" });
    await putBackup(cloud, { snapshot: withHash(Buffer.alloc(16_384, "no database")), takenAt: later(30) });
    await expect(drill()).rejects.toThrow(/cannot be restored: invalid database/);

    await local.client.post("/local/v1/reset");
    await expect(drill()).rejects.toMatchObject({ code: "no-backup" });
    await putBackup(cloud, { snapshot, takenAt: later(-901) });
    await expect(drill()).rejects.toMatchObject({ code: "old-backup" });
  },
  testMs,
);

test(
  "C4: the agent refuses a snapshot that is cut short or has a flipped bit",
  async () => {
    await turns(first);
    const { snapshot, file } = await download();
    const check = () => ask("from quorate.backup.snapshot import check as answer", [[file]]);
    for (const content of [snapshot.subarray(0, -4096), Buffer.from(snapshot).fill(1, 9000, 9001)]) {
      writeFileSync(file, content);
      await expect(check()).rejects.toThrow("the snapshot is truncated or damaged");
    }
  },
  testMs,
);

test(
  "C4: a failed upload is reported, leaves no file, and is not repeated at once",
  async () => {
    await local.client.create("/local/v1/faults", { kind: "unavailable", count: 1 });
    const failed = { id: null, error: `the bucket ${bucket} answers 503 Service Unavailable` };
    expect(await turns(first, { turns: 2 })).toMatchObject([failed, failed]);
    expect(existsSync(join(folder, "backup.db"))).toBe(false);
  },
  testMs,
);

test(
  "C4: a slow upload tells the other members that it is in progress, and its end is reported",
  async () => {
    await local.client.create("/local/v1/faults", { kind: "no-answer", seconds: 1 });
    const before = await revision();
    expect(await turns(first, { period: 0.25 })).toMatchObject([{ error: expect.stringContaining("was interrupted") }]);
    expect(await etcd.etcdctl(leader, "get", "/quorate/backup/busy", `--rev=${before + 1}`)).toContain(first);
  },
  testMs,
);

test("C4: each hour's and each day's first backup has its own tier", async () => {
  const cases = [
    [7200, 7500],
    [7199, 7200],
    [86_399, 86_400],
    [0, 1_800_000_000],
  ];
  expect(await ask("from quorate.backup.duty import tier as answer", cases)).toEqual([
    "recent",
    "hourly",
    "daily",
    "daily",
  ]);
});

test(
  "C4: a member that takes no writes for lack of space is still backed up",
  async () => {
    await etcd.raiseAlarm(leader);
    await expect(etcd.etcdctl(leader, "put", "a", "b")).rejects.toThrow("database space exceeded");
    await turns(first, { turns: 2 });
    expect(await listBackups(store())).toHaveLength(1);
  },
  testMs,
);

test(
  "C4: a member without a quorum uploads nothing, although it would serve a snapshot",
  async () => {
    for (const name of [leader, second]) await etcd.kill(name);
    expect(await turns(first, { standsIn: true })).toMatchObject([{ id: null }]);
    expect(await listBackups(store())).toEqual([]);
  },
  testMs,
);
