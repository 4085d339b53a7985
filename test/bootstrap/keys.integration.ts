import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "@jest/globals";
import { eachTest } from "../kit/local-cloud/client.ts";
import { python } from "../kit/python.ts";
import { ManualClock } from "../kit/time/manual-clock.ts";

/** What each of the cluster's secrets holds. */
const secrets: Readonly<Record<string, readonly string[]>> = {
  "service-account": ["sa.pub", "sa.key"],
  encryption: ["encryption.json"],
  ca: ["ca.crt", "ca.key", "front-proxy-ca.crt", "front-proxy-ca.key", "etcd/ca.crt", "etcd/ca.key"],
};
const names = Object.values(secrets).flat();
const program = `import contextlib, json, sys
from quorate.journal import Wait
from quorate.kubeadm import keys
from quorate.secret_manager import Secrets
does, keys.PKI = json.load(sys.stdin)
with contextlib.redirect_stdout(sys.stderr):
    stored = Secrets("acme", "prod")
    keys.upload(stored) if does == "upload" else keys.restore(stored, Wait())
json.dump(None, sys.stdout)`;

const clock = new ManualClock();
const local = eachTest(() => ({ clock }));
let metadata: Server;
let folder = "";

beforeAll(async () => {
  metadata = createServer((_, response) => response.end('{"access_token": "local"}'));
  await new Promise<void>((done) => metadata.listen(0, "127.0.0.1", done));
});
afterAll(() => void metadata.close());
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "quorate-keys-"));
  for (const secret of Object.keys(secrets))
    await local.client.create(`/v1/projects/acme/secrets?secretId=prod-${secret}`, { replication: { automatic: {} } });
});
afterEach(() => rmSync(folder, { recursive: true }));

const pki = (replica: string) => join(folder, replica);

/** What one replica does with the keys in a folder of its own. */
function replica(name: string, does: "upload" | "restore"): Promise<unknown> {
  const { port } = metadata.address() as AddressInfo;
  const env = { QUORATE_METADATA_URL: `http://127.0.0.1:${port}`, QUORATE_SECRETMANAGER_URL: local.client.cloud.url };
  return python(program, [does, pki(name)], env);
}

/** Keys that a replica has made: each file says whose it is. */
function make(name: string): void {
  for (const file of names) {
    mkdirSync(dirname(join(pki(name), file)), { recursive: true });
    writeFileSync(join(pki(name), file), `${file} of ${name}`);
  }
}

const keysOf = (name: string) => names.map((file) => readFileSync(join(pki(name), file), "utf8"));
const madeBy = (name: string) => names.map((file) => `${file} of ${name}`);

/** Adds a version as earlier releases did: without a word about the others. */
async function store(secret: string, name: string): Promise<void> {
  const files = Object.fromEntries((secrets[secret] ?? []).map((file) => [file, `${file} of ${name}`]));
  const data = Buffer.from(JSON.stringify(files)).toString("base64");
  await local.client.create(`/v1/projects/acme/secrets/prod-${secret}:addVersion`, { payload: { data } });
}

test("a replica that joins as soon as the keys are stored gets all of them", async () => {
  make("first");
  await replica("first", "upload");
  await replica("second", "restore");
  expect(keysOf("second")).toEqual(madeBy("first"));
});

test("keys that an instance stored before it died count for nobody", async () => {
  await store("service-account", "dead");
  make("first");
  await replica("first", "upload");
  await replica("second", "restore");
  expect(keysOf("second")).toEqual(madeBy("first"));
});

test("a replica joins a cluster whose keys an earlier release has stored", async () => {
  await store("service-account", "dead");
  for (const secret of Object.keys(secrets)) await store(secret, "first");
  clock.advance(3_600_000);
  await replica("second", "restore");
  expect(keysOf("second")).toEqual(madeBy("first"));
});

test("an instance that was cut short goes on with its own keys; another one stops", async () => {
  for (const name of ["first", "other"]) make(name);
  await replica("first", "upload");
  await replica("first", "upload");
  await expect(replica("other", "upload")).rejects.toThrow(
    /Halt: another instance has already initialised this cluster/,
  );
});
