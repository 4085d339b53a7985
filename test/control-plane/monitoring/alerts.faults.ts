import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { parseDocument } from "yaml";
import { ensurePatchReleases, PATCH_RELEASES } from "../../../scripts/kubernetes/releases.ts";
import { ensurePackages } from "../../../scripts/lab/packages.ts";
import { ensurePrometheus } from "../../../scripts/lab/prometheus.ts";
import { command, inNamespace } from "../../../src/local-cloud/namespaces/command.ts";
import { connectAgain, cutOff } from "../../../src/local-cloud/namespaces/cut-off.ts";
import { Router } from "../../../src/local-cloud/namespaces/network/router.ts";
import type { AlertName } from "../../../src/monitoring/rules.ts";
import { clusterText, project, region, type Wanted } from "../../kit/cluster/cluster-text.ts";
import { ask, carryOut } from "../../kit/journal/inventory.ts";
import { backupBucket } from "../../kit/local-cloud/backups.ts";
import { canMakeNamespaces } from "../../kit/local-cloud/namespace-cloud.ts";
import { ControlPlaneLab, patience } from "../control-plane-lab.ts";
import { inside } from "../inside.ts";
import { Prometheus, prometheusRange } from "./prometheus.ts";

const replicas = ["life-b", "life-c", "life-d"];
const pki = "/etc/kubernetes/pki";
const etcdctl = `etcdctl --cacert=${pki}/etcd/ca.crt --cert=${pki}/etcd/healthcheck-client.crt --key=${pki}/etcd/healthcheck-client.key`;
const log = (line: string) => void process.stderr.write(`${line}\n`);
const zoneOf = (name: string) => `${region}-${name.at(-1)}`;

function clusterFile(more: Partial<Wanted>): string {
  const monitoring = { install: false, allowedCidrs: [prometheusRange] };
  const file = parseDocument(clusterText({ zones: "bcd", monitoring, etcdQuota: "100Mi", backupBucket, ...more }));
  file.setIn(["spec", "etcd", "backup", "every"], "1m");
  return String(file);
}

let lab: ControlPlaneLab;
let programs: string;
let prometheus: Prometheus;

const on = async (name: string, script: string) => inside(lab.place, await lab.instance(name), script);
const firing = () => prometheus.firing.map(({ labels }) => labels["alertname"]);
const quiet = () =>
  lab.until(
    () => `no alert fires, but: ${firing()}`,
    async () => firing().length === 0 && (await prometheus.query("ALERTS")).length === 0,
  );
/** Waits until the receiver has got this alert, with these labels. */
const fires = (alertname: AlertName, labels: object = {}) => {
  const wanted = Object.entries({ alertname, cluster: "life", ...labels });
  return lab.until(`${alertname} fires`, async () =>
    prometheus.firing.some((each) => wanted.every(([key, value]) => each.labels[key] === value)),
  );
};
/** Returns the alerts that page from before `work` until all have resolved after it. */
async function pagesOf(work: () => Promise<unknown>): Promise<string[]> {
  await quiet();
  const since = prometheus.notifications.length;
  await work();
  await quiet();
  const got = prometheus.notifications.slice(since);
  for (const { annotations } of got) expect(annotations["summary"]).not.toMatch(/<error|<no value>| {2}| $/);
  const pages = got.filter(({ labels }) => labels["severity"] === "critical");
  return [...new Set(pages.map(({ labels }) => labels["alertname"] ?? ""))].sort();
}
/** Writes a mebibyte again and again, until the database has this many or refuses. Old revisions take the space. */
const bloat = (mebibytes: number) =>
  on(
    "life-b",
    `for _ in $(seq 400); do
        [ $(${etcdctl} endpoint status -w json | jq '.[0].Status.dbSize') -lt ${mebibytes * 2 ** 20} ] || break
        yes | head -c 1M | ${etcdctl} put /ballast 2>&1 | grep -q 'space exceeded' && break
      done; true`,
  );
const sizes = () => Promise.all(replicas.map(async (name) => Number((await lab.report(name))["dataBytes"])));

/** Gives the tests of a block a cluster with clients, and a Prometheus that scrapes it. */
function watch(wanted: Partial<Wanted>, releases?: typeof ensurePatchReleases): void {
  beforeAll(async () => {
    await ensurePackages(log, { "/usr/bin/strace": "strace" });
    programs = await ensurePrometheus(log);
    lab = await ControlPlaneLab.open("namespaces", [], undefined, await releases?.({ log }));
    await lab.quorate("apply", await lab.bench.write(clusterFile(wanted)));
    expect((await lab.bench.quorate(["monitoring", "cluster.yaml"])).code).toBe(0);
    const hosts = replicas.map(
      async (name) => `${await lab.internalIp(name)} ${name}.${zoneOf(name)}.c.${project}.internal\n`,
    );
    prometheus = new Prometheus(lab.place, programs);
    await prometheus.start(join(lab.bench.directory, "monitoring"), (await Promise.all(hosts)).join(""));
    await lab.clients.start();
    await lab.until("all targets are up", async () => (await prometheus.query("sum(up)"))[0] === 15);
  }, patience);
  afterAll(async () => {
    await prometheus?.close();
    await lab?.close();
  }, patience);
}

// Without root there are no namespaces.
const withNamespaces = canMakeNamespaces ? describe : describe.skip;

withNamespaces("C6: real Prometheus and Alertmanager see faults of a real cluster", () => {
  watch({ podNetwork: "flannel", pools: { general: { size: 1, zones: [`${region}-b`], autoRepair: false } } });

  test(
    "a healthy cluster: only the named range reaches the port, each query of the dashboard has data, and nothing pages",
    async () => {
      const url = `http://${await lab.internalIp("life-b")}:9979/metrics`;
      await command([join(programs, "promtool"), "check", "metrics"], await prometheus.get(url));
      const [router, stranger] = [new Router(lab.place), `${lab.place.prefix}stranger`];
      await router.attach(stranger, "stranger", "10.9.0.2");
      const refused = await command(inNamespace(stranger, ["curl", "-sS", "--noproxy", "*", "-m", "2", url])).catch(
        String,
      );
      await router.detach(stranger, "stranger");
      expect(refused).toContain("curl: (28)");
      const { panels } = JSON.parse(
        await readFile(join(lab.bench.directory, "monitoring/quorate.dashboard.json"), "utf8"),
      );
      const values: Record<string, number[]> = {};
      for (const { title, targets = [] } of panels) {
        for (const { expr } of targets) {
          await lab.until(`${expr} has data`, async () => {
            values[title] = await prometheus.query(expr.replaceAll("$cluster", "life"));
            return values[title].some(Number.isFinite);
          });
        }
      }
      expect(values).toMatchObject({ API: [1], "May still fail": [1], "Healthy etcd voters": [3] });
      await quiet();
      expect(prometheus.notifications.filter(({ labels }) => labels["severity"] === "critical")).toEqual([]);
    },
    patience,
  );

  test(
    "three members are defragmented under load, the leader last, with no failed request and no page",
    async () => {
      const pages = await pagesOf(async () => {
        await bloat(50);
        await on(
          "life-b",
          `${etcdctl} compact $(${etcdctl} get / -w fields | awk '/"Revision"/ { print $3 }') --physical`,
        );
        const [before, leader, since] = [await sizes(), await lab.leader(), Date.now()];
        const said = await lab.quorate("defragment", "cluster.yaml");
        const [after, requests] = [await sizes(), lab.clients.history.filter(({ start }) => start > since)];
        const longest = Math.max(...requests.map(({ start, end }) => end - start));
        process.stderr.write(
          `${said}\n${before} to ${after} bytes; ${requests.length} requests, at most ${longest} ms\n`,
        );
        expect([...said.matchAll(/Defragment etcd on ([\w-]+)/g)].at(-1)?.[1]).toBe(leader);
        expect(Math.max(...after)).toBeLessThan(Math.min(...before) / 2);
        expect(requests.length).toBeGreaterThan(100);
        expect(requests.filter(({ error }) => error !== null)).toEqual([]);
      });
      expect(pages).toEqual([]);
    },
    patience,
  );

  /** Each injects a fault, waits for its alert, and ends the fault. They do not cause each other's alerts, so they run together. */
  const faults: Readonly<Record<string, () => Promise<unknown>>> = {
    "the bucket refuses uploads": async () => {
      const fault = { kind: "permission-denied", path: `^/upload/storage/v1/b/${backupBucket}/`, count: 0 };
      await ask(lab.bench.cloud, "/local/v1/faults", "POST", fault);
      await fires("QuorateBackupTooOld");
      await ask(lab.bench.cloud, "/local/v1/faults", "DELETE");
    },
    "a certificate ends in ten days": async () => {
      const key = "-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout /tmp/short.key";
      await on(
        "life-d",
        `openssl req -x509 ${key} -subj /CN=short -days 10 -out /tmp/short.crt && mv /tmp/short.crt ${pki}`,
      );
      await fires("QuorateCertificateExpiring", { instance: "life-d" });
      await on("life-d", `rm ${pki}/short.crt`);
    },
    "a node's kubelet stops": async () => {
      const node = await lab.clients.kubectl(
        "get",
        "nodes",
        "--selector=quorate.dev/pool",
        "--output=jsonpath={..metadata.name}",
      );
      await on(node, "systemctl stop kubelet");
      await fires("QuorateNodesMissing", { pool: "general" });
      await on(node, "systemctl start kubelet");
    },
    "somebody takes a replica out of its group": async () => {
      const zone = `zones/${zoneOf("life-c")}`;
      const group = `${zone}/instanceGroups/life-${zoneOf("life-c")}`;
      const instances = [{ instance: `projects/${project}/${zone}/instances/life-c` }];
      await carryOut(lab.bench.cloud, `${group}/removeInstances`, { instances });
      await fires("QuorateReplicaOutOfService", { instance: "life-c" });
      await carryOut(lab.bench.cloud, `${group}/addInstances`, { instances });
    },
    "the leadership moves eight times": async () => {
      for (let moves = 0; moves < 8; moves++) {
        await lab.until("the leadership moves", async () => {
          const leader = (await lab.leader()) ?? "";
          const { memberId } = await lab.report(leader === "life-b" ? "life-d" : "life-b");
          return (await on(leader, `${etcdctl} move-leader ${memberId}`)).includes("transferred");
        });
        await pause(1000);
      }
      await fires("QuorateFrequentElections");
    },
    "an admission webhook is down": async () => {
      const webhook = {
        name: "down.example.com",
        clientConfig: { url: "https://127.0.0.1:1" },
        rules: [{ apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE", "UPDATE"], resources: ["configmaps"] }],
        sideEffects: "None",
        admissionReviewVersions: ["v1"],
      };
      const kind = "ValidatingWebhookConfiguration";
      const apiVersion = "admissionregistration.k8s.io/v1";
      await lab.clients.apply([{ apiVersion, kind, metadata: { name: "down" }, webhooks: [webhook] }]);
      await fires("QuorateApiErrors");
      await lab.clients.kubectl("delete", kind, "down");
    },
  };

  test(
    `each alert fires and resolves: ${Object.keys(faults).join("; ")}`,
    async () => {
      const pages = await pagesOf(() => Promise.all(Object.values(faults).map((fault) => fault())));
      expect(pages).toEqual(["QuorateApiErrors"]);
    },
    patience,
  );

  test(
    "a follower's slow disk raises tickets for that replica, and pages nobody",
    async () => {
      const pages = await pagesOf(async () => {
        const instance = (await lab.leader()) === "life-b" ? "life-d" : "life-b";
        const delay = "-e trace=fdatasync -e inject=fdatasync:delay_exit=600ms";
        const tracer = await on(
          instance,
          `timeout 600 strace -fqq -o /dev/null ${delay} -p $(pgrep -x etcd) &> /dev/null & echo $!`,
        );
        await Promise.all([fires("QuorateSlowDisk", { instance }), fires("QuorateApiSlow", { instance })]);
        await on(instance, `kill ${tracer}`);
      });
      expect(pages).toEqual([]);
    },
    patience,
  );

  test(
    "a full database warns, then pages, and takes writes again after one command",
    async () => {
      const write = () => lab.clients.kubectl("create", "configmap", "after-nospace");
      const pages = await pagesOf(async () => {
        await bloat(84);
        await fires("QuorateDatabaseNearQuota");
        await bloat(200);
        await fires("QuorateEtcdAlarm", { alarm: "NOSPACE" });
        await expect(write()).rejects.toThrow("database space exceeded");
        expect((await lab.bench.quorate(["status", "cluster.yaml"])).stdout).toContain(
          "quorate defragment cluster.yaml",
        );
        const since = Date.now();
        await lab.quorate("defragment", "cluster.yaml");
        await write();
        process.stderr.write(`NOSPACE ended after ${Date.now() - since} ms\n`);
      });
      // Whether enough writes fail for long enough depends on the machine's speed.
      expect(pages.filter((name) => name !== "QuorateApiErrors")).toEqual(["QuorateEtcdAlarm"]);
    },
    patience,
  );

  test(
    "one replica is cut off, and then a second one",
    async () => {
      const pages = await pagesOf(async () => {
        await cutOff(lab.place, await lab.internalIp("life-d"));
        await Promise.all([fires("QuorateQuorumAtRisk"), fires("QuorateTargetDown", { instance: "life-d" })]);
        expect(firing()).not.toContain("QuorateNoLeader");
        await cutOff(lab.place, await lab.internalIp("life-c"));
        await Promise.all([fires("QuorateNoLeader"), fires("QuorateApiDown")]);
        await connectAgain(lab.place);
      });
      expect(pages).toEqual(expect.arrayContaining(["QuorateApiDown", "QuorateNoLeader", "QuorateQuorumAtRisk"]));
    },
    patience,
  );
});

withNamespaces("C6: planned changes of a real cluster", () => {
  const [old, next] = PATCH_RELEASES;
  watch({ kubernetesVersion: old }, ensurePatchReleases);

  test(
    "a rolling reboot with an upgrade and a new quota pages nobody",
    async () => {
      const file = await lab.bench.write(
        clusterFile({ kubernetesVersion: next, machineType: "e2-standard-8", etcdQuota: "200Mi" }),
      );
      expect(await pagesOf(async () => log(await lab.quorate("apply", file)))).toEqual([]);
      expect(await prometheus.query("etcd_server_quota_backend_bytes")).toEqual(Array(3).fill(200 * 2 ** 20));
      expect(await prometheus.query(`count(kubernetes_build_info{git_version="v${next}"})`)).toEqual([6]);
      // Prometheus has seen the members go.
      expect(await prometheus.query("min_over_time(cluster:quorate_spare_voters:count[1h])")).toEqual([0]);
    },
    patience,
  );
});
