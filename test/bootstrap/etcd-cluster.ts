import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";
import * as z from "zod";
import { python } from "../kit/python.ts";
import { makeCertificates } from "./etcd-certificates.ts";

const patienceMs = 600_000;
/** IDs are too great to be exact here, but all in the same way. */
const statuses = z.array(
  z.object({ Status: z.object({ header: z.object({ member_id: z.number() }), leader: z.number().optional() }) }),
);

/** What a member sees after a turn of its agent. */
export interface Seen {
  readonly memberId: string;
  readonly role: "leader" | "follower" | "learner" | "none";
  readonly members: readonly (readonly [name: string, id: string, learner: boolean])[];
  /** What it reports of the voters that do not answer it. */
  readonly unreachable: readonly string[];
}

/** What an agent is told, and how things are around it. */
export interface Turn {
  /** Seconds that a follower waits for a leader that is to be removed. Absent: it does not look. */
  readonly patience?: number;
  readonly members: readonly string[];
  readonly remove?: readonly string[];
  readonly idle?: boolean;
  readonly serving?: boolean;
  readonly silence?: number;
}

/** Real etcd members with mutual TLS, each on a loopback address of its own. */
export class EtcdCluster {
  readonly #programs: string;
  readonly #directory: string;
  /** The first three numbers of the addresses, chosen so that no other test has them. */
  readonly #network = `127.${1 + Math.floor(Math.random() * 254)}.${Math.floor(Math.random() * 255)}`;
  readonly #hosts = new Map<string, string>();
  readonly #processes = new Map<string, ChildProcess>();
  readonly #flags: readonly string[];

  private constructor(programs: string, directory: string, flags: readonly string[]) {
    this.#flags = flags;
    this.#programs = programs;
    this.#directory = directory;
  }

  /** Starts one voter for each name, and waits until they have elected a leader and all are healthy. */
  static async start(
    programs: string,
    names: readonly string[],
    { fsync = false, quotaBytes = 0 } = {},
  ): Promise<EtcdCluster> {
    const flags = [`--unsafe-no-fsync=${!fsync}`, `--quota-backend-bytes=${quotaBytes}`];
    const cluster = new EtcdCluster(programs, await mkdtemp(join(tmpdir(), "quorate-etcd-")), flags);
    const hosts = [...Array(9).keys()].map((at) => `${cluster.#network}.${at + 1}`);
    // A peer is known by the address that it dials from too, which the kernel chooses.
    await makeCertificates(cluster.#directory, [...hosts, "127.0.0.1"]);
    const peers = names.map((name) => `${name}=${cluster.#peerUrl(name)}`);
    for (const name of names) cluster.#run(name, peers, "new");
    try {
      await cluster.leader();
      for (const name of names) await cluster.etcdctl(name, "endpoint", "health");
    } catch (error) {
      await cluster.close();
      throw error;
    }
    return cluster;
  }

  /** Ends everything and removes its folder. */
  async close(): Promise<void> {
    for (const name of this.#processes.keys()) await this.kill(name);
    await rm(this.#directory, { recursive: true, force: true });
  }

  async kill(name: string): Promise<void> {
    const child = this.#processes.get(name);
    this.#processes.delete(name);
    if (child === undefined || child.exitCode !== null) return;
    const ended = once(child, "exit");
    child.kill("SIGKILL");
    await ended;
  }

  /** Holds the certificates, and each member's data in a folder of its name. */
  get directory(): string {
    return this.#directory;
  }

  hostOf(name: string): string {
    return this.#host(name);
  }

  /** Starts a member that was killed, on the data that its folder has now, and waits for a leader. */
  async restart(name: string): Promise<void> {
    this.#run(name, [`${name}=${this.#peerUrl(name)}`], "existing");
    await this.leader();
  }

  /** Raises an alarm in a member's name. */
  async raise(name: string, alarm: "NOSPACE" | "CORRUPT"): Promise<void> {
    const program = `from quorate.etcd.client import member_at
etcd = member_at("${this.#host(name)}")
etcd._call("maintenance/alarm", {"action": "ACTIVATE", "memberID": str(int(etcd.status().id, 16)), "alarm": "${alarm}"})
print("null")`;
    await python(program, null, { QUORATE_ETCD_CERTIFICATES: this.#directory });
  }

  /** The name of the member that leads, once there is one. */
  async leader(): Promise<string> {
    for (const deadline = Date.now() + patienceMs; Date.now() < deadline; await pause(100)) {
      for (const name of this.#processes.keys()) {
        const found = await this.etcdctl(name, "endpoint", "status", "--write-out=json").catch(() => "[]");
        const [status] = statuses.parse(JSON.parse(found));
        if (status !== undefined && status.Status.header.member_id === status.Status.leader) return name;
      }
    }
    throw new Error("etcd has elected no leader");
  }

  /** One turn of a member's agent. */
  async turn(name: string, turn: Turn): Promise<Seen> {
    return patiently(async () => (await this.python(name, "turn.py", { remove: [], ...turn })) as Seen);
  }

  /** Runs a Python program of test/bootstrap as a member's agent. Its input also has the member's name and host. */
  python(name: string, program: string, input: object, env: NodeJS.ProcessEnv = {}): Promise<unknown> {
    const certificates = { QUORATE_ETCD_CERTIFICATES: this.#directory };
    return python(program, { ...input, name, host: this.#host(name) }, { ...certificates, ...env });
  }

  /** Returns a member's address, and the folder with the certificates. */
  placeOf(name: string): { readonly host: string; readonly folder: string } {
    return { host: this.#host(name), folder: this.#directory };
  }

  /** Raises the alarm NOSPACE, which etcdctl can only disarm. */
  async raiseAlarm(name: string): Promise<void> {
    const program = `import json, sys
from quorate.etcd.client import member_at
etcd = member_at(json.load(sys.stdin)["host"])
alarm = {"action": "ACTIVATE", "memberID": str(int(etcd.status().id, 16)), "alarm": "NOSPACE"}
json.dump(etcd._call("maintenance/alarm", alarm), sys.stdout)`;
    await this.python(name, program, {});
  }

  /** Announces a member and, unless it is to stay silent, starts it. */
  async add(name: string, kind: "learner" | "voter", starts = true): Promise<void> {
    const existing = [...this.#processes.keys()].map((each) => `${each}=${this.#peerUrl(each)}`);
    const via = await this.leader();
    await this.etcdctl(
      via,
      "member",
      "add",
      name,
      `--peer-urls=${this.#peerUrl(name)}`,
      ...(kind === "learner" ? ["--learner"] : []),
    );
    if (starts) this.#run(name, [...existing, `${name}=${this.#peerUrl(name)}`], "existing");
  }

  async etcdctl(via: string, ...args: string[]): Promise<string> {
    const tls = ["cacert=ca.crt", "cert=healthcheck-client.crt", "key=healthcheck-client.key"];
    const flags = tls.map((flag) => `--${flag.replace("=", `=${this.#directory}/`)}`);
    const endpoint = `--endpoints=https://${this.#host(via)}:2379`;
    const etcdctl = join(this.#programs, "etcdctl");
    return patiently(async () => (await promisify(execFile)(etcdctl, [...flags, endpoint, ...args])).stdout);
  }

  #run(name: string, cluster: readonly string[], state: "new" | "existing"): void {
    const client = `https://${this.#host(name)}:2379`;
    const file = (each: string) => join(this.#directory, each);
    const certificates = ["", "peer-"].flatMap((prefix) => [
      `--${prefix}cert-file=${file("server.crt")}`,
      `--${prefix}key-file=${file("server.key")}`,
      `--${prefix}trusted-ca-file=${file("ca.crt")}`,
      `--${prefix}client-cert-auth`,
    ]);
    const args = [
      `--name=${name}`,
      `--data-dir=${file(name)}`,
      `--listen-client-urls=${client}`,
      `--advertise-client-urls=${client}`,
      `--listen-peer-urls=${this.#peerUrl(name)}`,
      `--initial-advertise-peer-urls=${this.#peerUrl(name)}`,
      `--initial-cluster=${cluster.join(",")}`,
      `--initial-cluster-state=${state}`,
      // Tests count on who leads, which a busy processor or disk must not change.
      "--election-timeout=5000",
      ...this.#flags,
      ...certificates,
    ];
    this.#processes.set(
      name,
      spawn("setpriv", ["--pdeathsig=KILL", join(this.#programs, "etcd"), ...args], { stdio: "ignore" }),
    );
  }

  #peerUrl(name: string): string {
    return `https://${this.#host(name)}:2380`;
  }

  #host(name: string): string {
    const host = this.#hosts.get(name) ?? `${this.#network}.${this.#hosts.size + 1}`;
    this.#hosts.set(name, host);
    return host;
  }
}

/** For some seconds after an election, etcd calls its cluster unhealthy and refuses to change it. */
async function patiently<T>(change: () => Promise<T>): Promise<T> {
  for (const deadline = Date.now() + patienceMs; ; await pause(500)) {
    try {
      return await change();
    } catch (error) {
      if (!String(error).includes("unhealthy cluster") || Date.now() > deadline) throw error;
    }
  }
}
