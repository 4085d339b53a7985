import { once } from "node:events";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { environmentOf } from "../../src/local-cloud/local-cloud.ts";
import { clusterText } from "../kit/cluster/cluster-text.ts";
import { compileCache } from "../kit/run/compile-cache.ts";
import { program } from "../kit/run/program.ts";
import { type Ended, Run } from "../kit/run/run.ts";

const cloudCalls: string[] = [];
/** The control calls of an empty cloud, as the first releases answer them: the health check names no release. */
const answers: Readonly<Record<string, object>> = {
  health: { status: "ok", pid: process.pid },
  journal: { entries: [], facts: { clusters: [] } },
  faults: { faults: [] },
};
const daemon = createServer(({ url: path = "" }, response) => {
  const answer = answers[/^\/local\/v1\/(\w+)/.exec(path)?.[1] ?? ""];
  if (answer === undefined) cloudCalls.push(path);
  response.writeHead(answer === undefined ? 501 : 200).end(JSON.stringify(answer ?? {}));
});
const advice = /started by another release of Quorate.*Stop and start it/s;
let folder: string;
let url: string;

beforeAll(async () => {
  await once(daemon.listen(0, "127.0.0.1"), "listening");
  const { port } = daemon.address() as AddressInfo;
  url = `http://127.0.0.1:${port}`;
  folder = await mkdtemp(join(tmpdir(), "quorate-old-daemon-"));
  await mkdir(join(folder, ".quorate/local-cloud"), { recursive: true });
  await writeFile(join(folder, ".quorate/local-cloud/daemon.json"), JSON.stringify({ pid: process.pid, port }));
  await writeFile(join(folder, "cluster.yaml"), clusterText({ zones: "b" }));
});
afterAll(async () => {
  daemon.close();
  await rm(folder, { recursive: true });
});

function quorate(...args: readonly string[]): Promise<Ended> {
  const env = { ...compileCache, PATH: process.env["PATH"], HOME: folder, ...environmentOf(url) };
  return new Run(process.execPath, [program, ...args], { cwd: folder, env, timeoutMs: 120_000 }).ended;
}

test("local start warns about a daemon of another release, and still points the shell to it", async () => {
  const { code, stdout, stderr } = await quorate("local", "start");
  expect(stderr).toMatch(advice);
  expect(stdout).toContain(`export GOOGLE_COMPUTE_CUSTOM_ENDPOINT=${url}/compute/v1/\n`);
  expect(code).toBe(0);
});

test("local status warns about it, too", async () => {
  const { code, stdout, stderr } = await quorate("local", "status");
  expect(stderr).toMatch(advice);
  expect(stdout).toContain(`running at ${url}`);
  expect(code).toBe(0);
});

test.each(["apply cluster.yaml --yes", "plan cluster.yaml --verify"])(
  "%s refuses it before any call to the cloud",
  async (command) => {
    const { code, stderr } = await quorate(...command.split(" "));
    expect(stderr).toMatch(advice);
    expect([code, ...cloudCalls]).toEqual([1]);
  },
);
