import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { debianImage } from "../../scripts/machine-image/container-images.ts";
import { command, inNamespace } from "../../src/local-cloud/namespaces/command.ts";
import { probeSource } from "../../src/local-cloud/namespaces/network/probes.ts";
import { sharedNamespaces } from "../../src/local-cloud/namespaces/place.ts";
import { ask, compute, endpointIp } from "../kit/journal/inventory.ts";
import { canMakeNamespaces } from "../kit/local-cloud/namespace-cloud.ts";
import { signingRequest } from "../kit/signing-request.ts";
import { ControlPlaneLab, patience } from "./control-plane-lab.ts";
import { type Inhabitant, inside } from "./inside.ts";
import { offerChart } from "./workloads/chart.ts";
import { webServer } from "./workloads/reach.ts";

const name = "life-b";
const wanted = { zones: "b", podNetwork: "flannel", metricsServer: true } as const;
// With a dot at its end, nobody outside the cluster is asked for the name.
const service = "http://web.default.svc.cluster.local.";

// Without root there are no namespaces.
(canMakeNamespaces ? describe : describe.skip)("a replica that is a real machine, with containers", () => {
  let lab: ControlPlaneLab;

  beforeAll(async () => {
    lab = await ControlPlaneLab.open("machines");
    await lab.apply({ zones: wanted.zones });
  }, patience);
  afterAll(() => lab?.close(), patience);

  const kubectl = (...words: readonly string[]) => lab.clients.kubectl(...words);
  const poolNodes = async () => {
    const names = "--output=jsonpath={.items[*].metadata.name}";
    return (await kubectl("get", "nodes", "--selector=quorate.dev/pool=general", names)).split(" ");
  };
  /** What somebody in a pod gets of a service, and of a name outside the cluster. */
  const fromPod = (...words: readonly string[]) => kubectl("exec", "deployment/web", "--", ...words);

  test(
    "R12: after one apply etcd runs as its manifest says: the kubelet has no reason to restart it any more",
    async () => {
      const script =
        "tr '\\0' '\\n' </proc/$(pgrep --exact etcd)/cmdline; grep -- --initial-cluster-state /etc/kubernetes/manifests/etcd.yaml";
      const found = await inside(lab.place, await lab.instance(name), script);
      expect(found.match(/--initial-cluster-state=\w+/g)).toEqual(Array(2).fill("--initial-cluster-state=existing"));
    },
    patience,
  );

  test(
    "C3: with a network for pods the node is ready, and nothing is pending",
    async () => {
      await lab.apply(wanted);
      const ready = "--output=jsonpath={.items[*].status.conditions[?(@.type=='Ready')].status}";
      await lab.until("the node is ready", async () => (await kubectl("get", "nodes", ready)) === "True");
      const pods = (...which: readonly string[]) => kubectl("get", "pods", "--all-namespaces", ready, ...which);
      await lab.until(
        "names are answered",
        async () => (await pods("--selector=k8s-app=kube-dns")) === "True True True",
      );
      await lab.until("all pods are ready", async () => /^True( True)+$/.test(await pods()));
    },
    patience,
  );

  test(
    "C3: pods reach a service by its name, and know names outside",
    async () => {
      await kubectl("taint", "nodes", name, "node-role.kubernetes.io/control-plane-");
      const serve = ["--", ...webServer];
      await kubectl("create", "deployment", "web", `--image=${debianImage}`, "--replicas=2", ...serve);
      await kubectl("expose", "deployment", "web", "--port=80", "--target-port=8080");
      await lab.until("the service answers", async () =>
        (await fromPod("curl", "--silent", "--fail", service)).includes("opt/"),
      );
      const outside = `${name}.europe-west1-b.c.acme-prod.internal.`;
      await lab.until("a name outside is answered", async () =>
        (await fromPod("getent", "hosts", outside)).startsWith("10."),
      );
    },
    patience,
  );

  test(
    "is stopped as by GCE's power button: the kubelet ends its pods in order, and nothing is lost",
    async () => {
      await kubectl("create", "configmap", "kept", "--from-literal=word=quorate");
      const boot = () => kubectl("get", "node", name, "--output=jsonpath={.status.nodeInfo.bootID}");
      const first = await boot();
      await lab.restart(name);
      await lab.until("it has booted again", async () => (await boot()) !== first);
      expect(await kubectl("get", "configmap", "kept", "--output=jsonpath={.data.word}")).toBe("quorate");
      // The system powers down when the kubelet lets it.
      expect(await inside(lab.place, await lab.instance(name), "journalctl --no-pager --boot=-1")).toMatch(
        /TearDown succeeded for volume .*etcd-data[\s\S]*System is powering down/,
      );
      await lab.rest(wanted);
    },
    patience,
  );

  test(
    "C3: an apply that makes a pool and installs a chart ends when the chart's pod runs",
    async () => {
      const charts = [await offerChart(lab, name)];
      await lab.quorate("apply", await lab.bench.write({ ...wanted, charts, pools: { general: 1 } }));
      expect(await kubectl("get", "pods", "--namespace=web")).toMatch(/1\/1 +Running/);
    },
    patience,
  );

  test(
    "C2: a node of a pool joins by the identity of its instance, and its pods reach those of the replica",
    async () => {
      const [node = "", ...others] = await poolNodes();
      expect([node, ...others]).toEqual([expect.stringMatching(/^life-general-b-\w{4}$/)]);
      const overrides = JSON.stringify({ spec: { nodeName: node } });
      const run = ["run", "visitor", `--image=${debianImage}`, `--overrides=${overrides}`, "--restart=Never"];
      await kubectl(...run, "--", "curl", "--silent", "--fail", "--retry", "30", "--retry-all-errors", service);
      await lab.until("a pod on the new node reaches the service", async () =>
        (await kubectl("logs", "visitor")).includes("opt/"),
      );
    },
    patience,
  );

  test(
    "C2: a node that has to become another one goes only when all pods have left it, and says which may not",
    async () => {
      const [old] = await poolNodes();
      const selector = { "quorate.dev/pool": "general" };
      const shop = ["deployment", "shop", `--image=${debianImage}`, "--replicas=1"];
      await kubectl("create", ...shop, "--", "catatonit", "-P");
      const patch = JSON.stringify({ spec: { template: { spec: { nodeSelector: selector } } } });
      await kubectl("patch", "deployment", "shop", `--patch=${patch}`);
      await kubectl("create", "poddisruptionbudget", "shop", "--selector=app=shop", "--min-available=1");
      const home = () => kubectl("get", "pods", "--selector=app=shop", "--output=jsonpath={.items[*].spec.nodeName}");
      await lab.until("the shop is open", async () => (await home()) === old);
      const bigger = { ...wanted, pools: { general: 1 }, nodesMachineType: "e2-standard-8" };
      const run = lab.start("apply", await lab.bench.write(bigger));
      await run.until("the pod is named", () => /default\/shop-\S+ cannot be evicted/.exec(run.output) ?? undefined);
      expect(await poolNodes()).toContain(old);
      await kubectl("delete", "poddisruptionbudget", "shop");
      expect(await run.ended).toMatchObject({ code: 0 });
      // This file has no chart.
      expect(await kubectl("get", "deployments", "--namespace=web")).toBe("");
      expect(await home()).toMatch(/^life-general-2-b-\w{4}$/);
    },
    patience,
  );

  test(
    "C2: Google's token makes a node itself: not another cluster's, not a replica, and no other node",
    async () => {
      const [node, replica] = [await lab.instance((await poolNodes())[0] ?? ""), await lab.instance(name)];
      const audience = "quorate/acme-prod/life";
      const whoIs = async (from: Inhabitant, to: string) => {
        const token = `curl --silent --header Metadata-Flavor:Google "http://metadata.google.internal/computeMetadata/v1/instance/service-accounts/default/identity?audience=${to}&format=full"`;
        const review = '{"apiVersion":"authentication.k8s.io/v1","kind":"SelfSubjectReview"}';
        const url = `https://${await endpointIp(lab.bench.cloud)}:6443/apis/authentication.k8s.io/v1/selfsubjectreviews`;
        const said = await inside(
          lab.place,
          from,
          `curl --silent --insecure --header "Authorization: Bearer $(${token})" --json '${review}' ${url}`,
        );
        const { code, status } = JSON.parse(said);
        return code ?? status.userInfo;
      };
      const own = { username: `system:node:${node.name}`, groups: ["quorate:workers", "system:authenticated"] };
      expect(await whoIs(node, audience)).toMatchObject(own);
      expect(await whoIs(node, "quorate/acme-prod/other")).toBe(401);
      expect(await whoIs(replica, audience)).toBe(401);
      const may = (...what: readonly string[]) =>
        kubectl("auth", "can-i", ...what, `--as=${own.username}`, "--as-group=quorate:workers").catch(() => "no");
      const approval = (of: string) => [
        "create",
        "certificatesigningrequests.certificates.k8s.io",
        `--subresource=${of}`,
      ];
      expect(await may(...approval("selfnodeclient"))).toBe("yes");
      // That would be any node's.
      expect(await may(...approval("nodeclient"))).toBe("no");
      expect(await may("get", "secrets")).toBe("no");
    },
    patience,
  );

  test(
    "C2: a node gets no serving certificate for the address of another",
    async () => {
      const [node = ""] = await poolNodes();
      const user = `system:node:${node}`;
      const names = `subjectAltName=DNS:${node},IP:${await lab.internalIp(name)}`;
      const spec = {
        signerName: "kubernetes.io/kubelet-serving",
        usages: ["digital signature", "server auth"],
        request: btoa(signingRequest(`/O=system:nodes/CN=${user}`, names)),
      };
      const request = {
        apiVersion: "certificates.k8s.io/v1",
        kind: "CertificateSigningRequest",
        metadata: { name: "theft" },
        spec,
      };
      const file = join(lab.bench.directory, await lab.bench.write(JSON.stringify(request), "theft.json"));
      await kubectl("create", `--filename=${file}`, `--as=${user}`, "--as-group=system:nodes", "--validate=false");
      const verdict = () => kubectl("get", "csr", "theft", "--output=jsonpath={.status.conditions[*].type}");
      await lab.until("it is answered", async () => (await verdict()) !== "");
      expect(await verdict()).toBe("Denied");
    },
    patience,
  );

  test(
    "C3: kubectl top knows all nodes",
    async () => {
      await lab.until("both have metrics", async () => (await kubectl("top", "nodes")).match(/\dMi/g)?.length === 2);
    },
    patience,
  );

  test(
    "C2: a service at a node's own address does not take Google's probes from it",
    async () => {
      const node = await lab.instance((await poolNodes())[0] ?? "");
      const ip = await lab.internalIp(node.name);
      await kubectl(
        "expose",
        "deployment",
        "web",
        "--name=thief",
        "--port=10270",
        "--target-port=1",
        `--external-ip=${ip}`,
      );
      await lab.until("kube-proxy knows it", async () =>
        (await inside(lab.place, node, "iptables-save")).includes("thief"),
      );
      const probe = [
        "curl",
        "--silent",
        "--noproxy",
        "*",
        "--max-time",
        "60",
        "--interface",
        probeSource(node.id),
        `${ip}:10270`,
      ];
      expect((await command(inNamespace(sharedNamespaces(lab.place).prober, probe))).trim()).toBe("ok");
      await kubectl("delete", "service", "thief");
    },
    patience,
  );

  test(
    "C2: a node whose kubelet is halted is made again, and joins under its name",
    async () => {
      const node = await lab.instance((await poolNodes())[0] ?? "");
      const health = (...words: readonly string[]) =>
        inside(lab.place, node, [...words, "curl --silent 127.0.0.1:10270"].join(";"));
      expect(await health()).toBe("ok");
      expect(await health("pkill -STOP --exact kubelet")).toBe("the kubelet does not answer");
      // The real five minutes pass in workloads/whole-cluster.faults.ts.
      const check = (body: object) =>
        ask(lab.bench.cloud, compute("regions/europe-west1/healthChecks/life-workers-health"), "PATCH", body);
      await check({ checkIntervalSec: 1, timeoutSec: 1 });
      await lab.until("it is made again", async () => (await lab.instance(node.name)).id !== node.id);
      await check({ checkIntervalSec: 30, timeoutSec: 20 });
      await lab.until(
        "its pod runs again",
        async () => (await kubectl("exec", "deployment/shop", "--", "echo", "open")) === "open",
      );
      expect(await poolNodes()).toContain(node.name);
    },
    patience,
  );

  // Last, because it takes two minutes. Until then, that Node is listed after the new one.
  test(
    "C2: the Node of the pool that was replaced is forgotten",
    () => lab.until("one is left", async () => /^life-general-2-b-\w{4}$/.test(String(await poolNodes()))),
    patience,
  );
});
