import { execFileSync } from "node:child_process";
import { mkdtemp, readdir } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "@jest/globals";
import { ensureHelm, ensureKubernetes } from "../../../scripts/kubernetes/programs.ts";
import { type ChartSpec, chartSpec } from "../../kit/cluster/chart-fixture.ts";
import { type ApiServer, startApiServer, until } from "./api-server.ts";
import { type Replica, startReplica } from "./replica.ts";
import { type Repository, startRepository } from "./repository.ts";

const lease = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/quorate-agent";
let api: ApiServer;
let repository: Repository;
let programs: string;
let namespace = "web";
let b: Replica;
let c: Replica;

const start = (name: string, helm = {}) => startReplica(name, api, { home: api.folder, ...repository.helm, ...helm });
const shop = (changes: Partial<ChartSpec> = {}) =>
  chartSpec({ chart: `oci://${repository.address}`, ...repository.first, namespace, ...changes });
const object = (name = "shop", space = namespace) => api.call("GET", `/api/v1/namespaces/${space}/configmaps/${name}`);
const hookWaits = async () => (await api.call("GET", `/apis/batch/v1/namespaces/${namespace}/jobs/hook`)) !== undefined;
const giveLease = (holderIdentity: string) => api.call("PATCH", lease, { spec: { holderIdentity } });
const helm = (...words: string[]) =>
  String(
    execFileSync(join(programs, "helm"), [...words, "--kubeconfig=kubeconfig", "-n", namespace], { cwd: api.folder }),
  );

beforeAll(async () => {
  const log = (line: string) => void process.stderr.write(`${line}\n`);
  programs = await ensureHelm({ log });
  api = await startApiServer(await ensureKubernetes({ log }));
  repository = await startRepository(api, programs);
}, 1_800_000);

beforeEach(() => {
  namespace += "x";
  [b, c] = [start("b"), start("c")];
});

afterEach(async () => {
  for (const each of [b, c]) each.kill();
  for (const path of [lease, "/api/v1/namespaces/kube-system/configmaps/quorate-charts"])
    await api.call("DELETE", path);
});

afterAll(async () => {
  repository?.close();
  await api?.close();
});

test.each(["https", "oci"])("a chart from %s is installed once, upgraded and removed", async (scheme) => {
  const chart = `${scheme}://${repository.address}`;
  const greeting = `--set a=b, $\{HOME} "é" 🙂\n`;
  expect(await b.settle(shop({ chart, values: { greeting } }))).toEqual({ shop: null });
  expect((await object()).data).toMatchObject({ version: "1.0.0", greeting });

  const next = shop({ chart, ...repository.second });
  expect(await b.settle(next)).toEqual({ shop: null });
  expect((await object()).data).toMatchObject({ version: "2.0.0", greeting: "hello" });
  await giveLease("c");
  expect(await c.turn(next)).toEqual({ shop: null });
  expect(JSON.parse(helm("history", "shop", "--output=json"))).toHaveLength(2);

  expect(await c.settle()).toEqual({});
  expect(await object()).toBeUndefined();
});

test("every replica says why charts fail; nothing of a wrong archive is installed, and a good chart is", async () => {
  const { digest } = repository.second;
  const charts = [
    shop({ name: "oci", digest }),
    shop({ name: "https", digest, chart: `https://${repository.address}` }),
    shop({ name: "away", chart: `https://${api.host}:1/shop` }),
    shop({ name: "rude", values: { fail: `\n::error::##[error]<b>é ${"x".repeat(500)}` } }),
    shop(),
  ];
  const said = await b.settle(...charts);
  const wrong = `its archive has the wrong digest ${repository.first.digest}`;
  expect(said).toEqual({
    oci: wrong,
    https: wrong,
    away: expect.stringMatching(/^helm pull: .*connection refused$/),
    rude: expect.stringMatching(/^helm upgrade: .* error error b x+$/),
    shop: null,
  });
  expect(await c.turn(...charts)).toEqual(said);
  expect(helm("list", "--short")).toBe("shop\n");
});

test("a Helm of another checksum is not unpacked", async () => {
  const home = await mkdtemp(join(api.folder, "home-"));
  b.kill();
  b = start("b", { home, digest: repository.first.digest });
  expect(await b.settle(shop())).toEqual({ shop: expect.stringContaining(".tar.gz has a wrong checksum") });
  expect(await readdir(home)).toEqual([]);
});

test.each(["install", "upgrade"])("A10: an %s that a dead replica has left pending goes on", async (what) => {
  if (what === "upgrade") await b.settle(shop());
  const chart = shop({ ...repository.second, values: { hangs: true } });
  await b.turn(chart);
  await until(hookWaits);
  b.kill();
  expect(helm("status", "shop")).toContain(`STATUS: pending-${what}`);
  const { uid } = (await object()).metadata;

  await giveLease("c");
  expect(await c.settle(chart)).toEqual({ shop: null });
  const data = { version: "2.0.0", installed: String(what === "install") };
  expect(await object()).toMatchObject({ metadata: { uid }, data });
});

test("A10: while Helm waits, other charts go on and the Lease is renewed; without the Lease, Helm ends", async () => {
  const charts = [shop({ values: { hangs: true } }), shop({ name: "other" })];
  await until(async () => (await b.turn(...charts))["other"] === null && (await hookWaits()));
  const renewed = async () => (await api.call("GET", lease)).spec.renewTime;
  const before = await renewed();
  await until(async () => (await renewed()) !== before);
  expect(b.processes().length).toBeGreaterThan(1);
  await giveLease("c");
  await until(() => b.processes().length === 1);
});

test("A10: a replica without the Lease records and installs nothing", async () => {
  await b.settle(shop());
  await c.turn(shop({ name: "other" }));
  expect(Object.keys((await object("quorate-charts", "kube-system")).data)).toEqual(["shop"]);
  expect(helm("list", "--short")).toBe("shop\n");
});

const replicas = { replicas: 1, updatedReplicas: 1, readyReplicas: 1 };
test.each([
  ["Deployment", replicas, { replicas: 2 }],
  ["StatefulSet", replicas, { readyReplicas: 0 }],
  [
    "DaemonSet",
    { desiredNumberScheduled: 2, updatedNumberScheduled: 2, numberReady: 2 },
    { updatedNumberScheduled: 1 },
  ],
])("a chart is ready as long as its %s is", async (workload, ready, behind) => {
  const [chart, kind] = [shop({ values: { workload } }), workload.toLowerCase()];
  const saidAt = async (status: object) => {
    await api.call("PATCH", `/apis/apps/v1/namespaces/${namespace}/${kind}s/pods/status`, { status });
    return c.turn(chart);
  };
  const waits = { shop: `${kind}/pods waits for pods` };
  expect(await b.settle(chart)).toEqual(waits);
  expect(await saidAt({ ...ready, observedGeneration: 1 })).toEqual({ shop: null });
  expect(await saidAt(behind)).toEqual(waits);
});

test("a release comes back that somebody has uninstalled, and leaves a namespace that it has no more", async () => {
  await b.settle(shop());
  helm("uninstall", "shop");
  await b.settle(shop());
  expect(await object()).toBeDefined();
  expect(await b.settle(shop({ namespace: "moved" }))).toEqual({ shop: null });
  expect([await object(), await object("shop", "moved")]).toEqual([undefined, expect.anything()]);
});

test("a release that Quorate has never changed is not uninstalled", async () => {
  helm("install", "shop", "shop-1.0.0.tgz", "--create-namespace");
  await b.settle(shop({ digest: repository.second.digest }));
  expect(await b.settle()).toEqual({});
  expect(await object()).toBeDefined();
});

test("a release that was installed as Helm 3 does is taken over, whatever other Secrets have its labels", async () => {
  helm("install", "shop", "shop-1.0.0.tgz", "--create-namespace", "--server-side=false");
  const metadata = { name: "odd", labels: { owner: "helm", name: "shop" } };
  await api.call("POST", `/api/v1/namespaces/${namespace}/secrets`, { metadata });
  expect(await b.settle(shop(repository.second))).toEqual({ shop: null });
  expect((await object()).data).toMatchObject({ version: "2.0.0" });
});

test("a release is not uninstalled that Quorate has begun to take over in vain", async () => {
  helm("install", "shop", "shop-1.0.0.tgz", "--create-namespace");
  await b.turn(shop({ values: { hangs: true } }));
  await until(hookWaits);
  b.kill();
  await giveLease("c");
  expect(await c.settle()).toEqual({});
  expect(await object()).toBeDefined();
});
