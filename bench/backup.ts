/**
 * Measures what a backup costs: the latency of writes through a real API server, beside three members of etcd, and the
 * agent's memory. Arguments are database sizes in MB. The API server uses the member that takes the backup.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { generateKeyPairSync, randomBytes } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { Agent, request } from "node:https";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { ensureKubernetes } from "../scripts/kubernetes/programs.ts";
import { EtcdCluster } from "../test/bootstrap/etcd-cluster.ts";
import { median } from "./measure.ts";
import { table } from "./table.ts";

const names = ["bench-b", "bench-c", "bench-d"];
const rounds = Number(process.env["QUORATE_BENCH_ROUNDS"] ?? 5);
const [writers, pauseMs, idleMs] = [4, 20, 20_000];

/** The metadata server, and a bucket that discards uploads. It has its own process, so that it delays no writer. */
const google = `const answer = JSON.stringify({ access_token: "local" });
const backup = JSON.stringify({ bucket: "bench", everySeconds: 300 });
const server = require("node:http").createServer((request, response) =>
  request.resume().on("end", () => response.end(request.url.endsWith("quorate-backup") ? backup : answer)));
server.listen(0, "127.0.0.1", () => console.log(server.address().port));`;

/** One backup, with all of the agent's modules loaded. Memory is the sum of both processes' peaks. */
const takeBackup = `import json, resource, sys, time, types
import quorate.roles
from quorate.backup.duty import Backups
from quorate.etcd.client import member_at
given = json.load(sys.stdin)
settings = types.SimpleNamespace(project="bench", cluster="bench", name=given["name"], kubelet_version="1.36.3")
backups, start = Backups(settings, given["host"]), time.time()
backups.run(member_at(given["host"]))
assert backups.report()["backup"]["id"], "no backup was taken"
kib = sum(resource.getrusage(who).ru_maxrss for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
json.dump({"start": start * 1000, "end": time.time() * 1000, "bytes": kib * 1024}, sys.stdout)`;

interface Span {
  readonly start: number;
  readonly end: number;
}

interface Taken extends Span {
  readonly bytes: number;
}

/** Returns a list that gains an entry every second: whether the hypervisor gave more than 5 % of the CPU time to others in it. */
function watchSteal(): readonly (Span & { readonly isDisturbed: boolean })[] {
  const stolenMs = (): number => Number(readFileSync("/proc/stat", "utf8").split(/\s+/)[8]) * 10;
  const seconds: (Span & { isDisturbed: boolean })[] = [];
  let [start, before] = [Date.now(), stolenMs()];
  setInterval(() => {
    const [end, stolen] = [Date.now(), stolenMs()];
    seconds.push({ start, end, isDisturbed: stolen - before > 0.05 * (end - start) * availableParallelism() });
    [start, before] = [end, stolen];
  }, 1000).unref();
  return seconds;
}

function post(agent: Agent, url: string, body: object): Promise<void> {
  const headers = {
    "content-type": "application/json",
    ...(url.includes("/api/") && { authorization: "Bearer bench" }),
  };
  return new Promise((resolve, reject) => {
    request(url, { method: "POST", agent, headers }, (response) => {
      const { statusCode = 0 } = response.resume();
      response.on("end", () => (statusCode < 300 ? resolve() : reject(new Error(`${url} answers ${statusCode}`))));
    })
      .on("error", reject)
      .end(JSON.stringify(body));
  });
}

function startApiServer(programs: string, folder: string, host: string): ChildProcess {
  writeFileSync(join(folder, "tokens"), "bench,bench,1,system:masters\n");
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  writeFileSync(join(folder, "accounts.key"), privateKey.export({ type: "pkcs1", format: "pem" }));
  const flags = {
    ...{ "etcd-servers": `https://${host}:2379`, "etcd-cafile": "ca.crt" },
    ...{ "etcd-certfile": "healthcheck-client.crt", "etcd-keyfile": "healthcheck-client.key" },
    ...{ "bind-address": host, "advertise-address": host, "endpoint-reconciler-type": "none" },
    ...{ "tls-cert-file": "server.crt", "tls-private-key-file": "server.key", "token-auth-file": "tokens" },
    ...{ "service-account-key-file": "accounts.key", "service-account-signing-key-file": "accounts.key" },
    ...{ "service-account-issuer": "bench", "service-cluster-ip-range": "10.96.0.0/16" },
  };
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  return spawn("setpriv", ["--pdeathsig=KILL", join(programs, "kube-apiserver"), ...args], {
    cwd: folder,
    stdio: "ignore",
  });
}

async function measure(programs: string, megabytes: number, googleUrl: string): Promise<readonly string[]> {
  const etcd = await EtcdCluster.start(programs, names, { fsync: true });
  const leader = await etcd.leader();
  const follower = names.find((name) => name !== leader) ?? "";
  const { folder, host } = etcd.placeOf(follower);
  const [ca, cert, key] = ["ca.crt", "healthcheck-client.crt", "healthcheck-client.key"].map((file) =>
    readFileSync(join(folder, file)),
  );
  const agent = new Agent({ ca, cert, key, keepAlive: true });
  const apiServer = startApiServer(programs, folder, host);
  const write = (metadata: object): Promise<void> =>
    post(agent, `https://${host}:6443/api/v1/namespaces/kube-system/configmaps`, { metadata, data: { a: "b" } });
  let running = true;
  try {
    for (let at = 0; at < megabytes; at++) {
      const entry = { key: btoa(`/filler/${at}`), value: randomBytes(1e6).toString("base64") };
      await post(agent, `https://${host}:2379/v3/kv/put`, entry);
    }
    for (let attempt = 1; await write({ name: "kubeadm-config" }).catch((error: unknown) => error); attempt++) {
      if (attempt === 600 || apiServer.exitCode !== null) throw new Error("the API server does not start");
      await pause(1000);
    }
    const writes: { at: number; ms: number }[] = [];
    const writing = Array.from({ length: writers }, async () => {
      for (; running; await pause(pauseMs)) {
        const [at, start] = [Date.now(), performance.now()];
        await write({ generateName: "bench-" });
        writes.push({ at, ms: performance.now() - start });
      }
    });
    // Until the API server is warm, and the disk has taken the filler.
    await pause(idleMs);
    const seconds = watchSteal();
    const env = {
      QUORATE_METADATA_URL: googleUrl,
      QUORATE_STORAGE_URL: googleUrl,
      QUORATE_SNAPSHOT_FILE: join(folder, "backup.db"),
    };
    const [idle, backups]: [Span[], Taken[]] = [[], []];
    for (let round = 0; round <= rounds; round++) {
      const start = Date.now();
      await pause(idleMs);
      idle.push({ start, end: Date.now() });
      if (round === rounds) break;
      backups.push((await etcd.python(follower, takeBackup, {}, env)) as Taken);
      await etcd.etcdctl(leader, "del", "--prefix", "/quorate/");
    }
    running = false;
    await Promise.all(writing);
    const within = (spans: readonly Span[], some = writes): typeof writes =>
      some.filter(({ at }) => spans.some(({ start, end }) => start <= at && at < end));
    const undisturbed = within(seconds.filter(({ isDisturbed }) => !isDisturbed));
    const compared = (some: typeof writes): string => {
      const [before = 0, during = 0] = [idle, backups].map((spans) => {
        const sorted = within(spans, some).toSorted((a, b) => a.ms - b.ms);
        return sorted[Math.floor(sorted.length * 0.99)]?.ms ?? Number.NaN;
      });
      return `${before.toFixed(1)} → ${during.toFixed(1)} ms (${Math.round((during / before - 1) * 100)} %)`;
    };
    return [
      `${megabytes} MB`,
      `${(median(backups.map(({ start, end }) => end - start)) / 1000).toFixed(1)} s`,
      compared(writes),
      compared(undisturbed),
      `${Math.round((undisturbed.length / writes.length) * 100)} %`,
      `${Math.round(Math.max(...backups.map(({ bytes }) => bytes)) / 1e6)} MB`,
    ];
  } finally {
    running = false;
    apiServer.kill("SIGKILL");
    agent.destroy();
    await etcd.close();
  }
}

const sizes = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [100, 1000];
const programs = await ensureKubernetes({ log: console.error });
const server = spawn("setpriv", ["--pdeathsig=KILL", process.execPath, "-e", google], {
  stdio: ["ignore", "pipe", "inherit"],
});
try {
  const url = `http://127.0.0.1:${Number(String((await once(server.stdout, "data"))[0]))}`;
  const rows: (readonly string[])[] = [];
  for (const size of sizes) rows.push(await measure(programs, size, url));
  console.log(
    table(
      [
        "Database",
        "Backup takes",
        "p99 idle → during backups",
        "In undisturbed seconds",
        "Their share",
        "Agent's memory",
      ],
      rows,
    ),
  );
} finally {
  server.kill();
}
