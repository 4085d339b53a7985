import { readlink, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { KUBERNETES_VERSION } from "../../../scripts/kubernetes/programs.ts";
import { ensurePackages, forImages } from "../../../scripts/lab/packages.ts";
import releases from "../../../src/bootstrap/instance/quorate/install/releases.json" with { type: "json" };
import { canMakeNamespaces } from "../../kit/local-cloud/namespace-cloud.ts";
import type { Run } from "../../kit/run/run.ts";
import { ControlPlaneLab, patience } from "../control-plane-lab.ts";
import { inside } from "../inside.ts";
import { ensureBareImage } from "./bare-image.ts";
import { LabMirror } from "./lab-mirror.ts";

const replica = "life-b";
const wanted = { zones: "b", pools: { general: 1 } };
const kubeadm = `dl.k8s.io/release/v${KUBERNETES_VERSION}/bin/linux/${process.arch === "x64" ? "amd64" : "arm64"}/kubeadm`;
const log = (line: string) => void process.stderr.write(`${line}\n`);
/** The add-on's images are pinned by digest, so a registry cannot serve local builds for them. */
const podNetwork = {
  cniVersion: "0.4.0",
  name: "test",
  plugins: [{ type: "ptp", ipam: { type: "host-local", subnet: "10.244.9.0/24" } }],
};

// The lab has no way to the internet. Without root there are no namespaces.
(canMakeNamespaces ? describe : describe.skip)("C14: instances boot from a bare image through mirrors", () => {
  let lab: ControlPlaneLab;
  let mirror: LabMirror;
  let apply: Run;
  let genuine: string;

  beforeAll(async () => {
    await ensurePackages(log, forImages);
    const image = await ensureBareImage(log);
    lab = await ControlPlaneLab.open("machines", [], image);
    mirror = new LabMirror(join(lab.bench.directory, "mirror"), lab.place);
    const listed = await lab.bench.start(["mirrors", await lab.bench.write(wanted)]).ended;
    const mirrors = await mirror.fill(listed.stdout, image, log);
    genuine = await readlink(join(mirror.web, kubeadm));
    await rm(join(mirror.web, kubeadm));
    await writeFile(join(mirror.web, kubeadm), "#!/bin/sh\ntouch /has-run\n");
    apply = lab.start("apply", await lab.bench.write({ ...wanted, mirrors }), "--gate-timeout", "900");
  }, 2 * patience);
  afterAll(async () => {
    mirror?.stop();
    await lab?.close();
  }, patience);

  const on = async (name: string, script: string) => inside(lab.place, await lab.instance(name), script);
  const says = (words: RegExp) =>
    lab.until(`the console says ${words}`, async () => words.test(await lab.lastBoot(replica)));
  const nodes = async () =>
    (await lab.clients.kubectl("get", "nodes", "--output=jsonpath={.items[*].metadata.name}")).split(" ");

  test(
    "a mirror that is away for two minutes delays the boot, and the console says why",
    async () => {
      await says(/running apt-get update/);
      const back = Date.now() + 120_000;
      await says(/failed, retrying: apt could not install nftables, iptables/);
      await lab.until("two minutes have passed", async () => Date.now() > back);
      await mirror.start();
      await says(/installing dl\.k8s\.io/);
    },
    patience,
  );

  test(
    "repositories with an expired or an unknown key are neither trusted nor in the way",
    async () => {
      const said = await lab.lastBoot(replica);
      expect(said).toMatch(/bookworm-security InRelease.*EXPKEYSIG/);
      expect(said).toMatch(/bookworm-updates InRelease.*NO_PUBKEY/);
      expect(await on(replica, "nft --version")).toMatch(/^nftables v1\./);
    },
    patience,
  );

  test(
    "a file with a wrong checksum is never run, and the console says why",
    async () => {
      await says(/kubeadm has a wrong checksum and is not used: its SHA-256 is \w{64}, but spec.mirrors.checksums has/);
      expect(await on(replica, "find / -xdev -name '*kubeadm*' -type f -executable -o -name has-run")).toBe("");
      await rm(join(mirror.web, kubeadm));
      await symlink(genuine, join(mirror.web, kubeadm));
    },
    patience,
  );

  test(
    "a replica and a worker run pods with what `quorate mirrors` lists",
    async () => {
      await lab.until("the worker has joined", async () => (await nodes()).length === 2);
      for (const name of await nodes())
        await on(name, `echo '${JSON.stringify(podNetwork)}' >/etc/cni/net.d/test.conflist`);
      expect(await apply.ended).toMatchObject({ code: 0 });
      const proxies = ["get", "pods", "--namespace=kube-system", "--selector=k8s-app=kube-proxy"];
      await lab.until(
        "kube-proxy runs on both",
        async () => (await lab.clients.kubectl(...proxies)).match(/1\/1 +Running/g)?.length === 2,
      );
      const described = await lab.clients.kubectl("get", "nodes", "--output=wide");
      expect(described.split(`containerd://${releases.programs.containerd.version}`)).toHaveLength(3);
      for (const name of await nodes())
        expect(await on(name, "crictl && ls /sys/fs/cgroup/systemd/kubepods.slice/*/*")).toContain("cri-containerd-");
    },
    patience,
  );

  test(
    "kubelets delay a shutdown although unattended-upgrades is installed",
    async () => {
      for (const name of await nodes()) {
        expect(await on(name, "cat /usr/lib/systemd/logind.conf.d/unattended-*")).toContain("InhibitDelayMaxSec=30");
        expect(await on(name, "systemd-inhibit --list --no-pager")).toMatch(/^kubelet .*shutdown.*delay/m);
      }
    },
    patience,
  );

  test(
    "a running replica follows a change of its mirrors",
    async () => {
      await lab.changeMetadata(replica, "quorate-mirrors", () => '{"images":"https://registry.invalid"}');
      const files = "cat /etc/containerd/certs.d/_default/hosts.toml; ls /etc/apt/apt.conf.d";
      await lab.until("it has the new ones", async () => (await on(replica, files)).includes("registry.invalid"));
      expect(await on(replica, files)).not.toContain("90quorate-mirror");
    },
    patience,
  );
});
