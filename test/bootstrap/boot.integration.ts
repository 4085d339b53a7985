import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { startupScript } from "../../src/bootstrap/startup-script.ts";
import { printClusterMetadata } from "../../src/topology/cluster-metadata.ts";
import { metadataKey } from "../../src/topology/names.ts";
import { inside } from "../control-plane/inside.ts";
import { atRest } from "../kit/cluster/cluster-fixture.ts";
import { zoneB } from "../kit/local-cloud/client.ts";
import { canMakeNamespaces, NamespaceCloud, until } from "../kit/local-cloud/namespace-cloud.ts";
import { withoutMetadata } from "../kit/local-cloud/without-metadata.ts";

const name = "prod-b";
const patience = 300_000;

/** Gives the image a kubeadm that has the version in /var/lib/installed. Then comes the startup script that every replica has. */
const script = `#!/bin/bash
pretend() { printf '#!/bin/bash\\n%s\\n' "$2" >"/usr/local/bin/$1"; chmod +x "/usr/local/bin/$1"; }
for program in iptables sysctl; do pretend $program true; done
pretend kubeadm 'cat /var/lib/installed'
${startupScript().replace(/^#!.*\n/, "")}`;

/** Takes the instance to where etcd has it as a member, and kubeadm has not finished. */
const joinEtcd = `
sed -i 's/"phase": ".*"/"phase": "join-begun"/' /var/lib/quorate/identity.json /var/lib/quorate-etcd/identity.json
mkdir -p /var/lib/quorate-etcd/data/member
`;

/** Makes a member of the instance, which somebody has upgraded since, with a draft that a power loss has left, and without nftables. */
const becomeMember = `
sed -i 's/"phase": ".*"/"phase": "member"/' /var/lib/quorate/identity.json /var/lib/quorate-etcd/identity.json
mkdir -p /etc/kubernetes/manifests && cd /etc/kubernetes/manifests
printf '{"kind": "Pod", "metadata": {"name": "etcd"}, "spec": {"containers": [{"command": ["sleep", "%s"]}]}}' 1000 >etcd.yaml
sed 's/1000/2000/' etcd.yaml >etcd.yaml.new
echo v1.37.0 >/var/lib/installed
printf '#!/bin/sh\\nexit 1\\n' >/usr/local/bin/nft && chmod +x /usr/local/bin/nft
`;

// Real startup scripts and units, in an instance without any program of Kubernetes. Without root there is none.
(canMakeNamespaces ? describe : describe.skip)("boot gets through", () => {
  let cloud: NamespaceCloud;

  beforeAll(async () => {
    cloud = await NamespaceCloud.open();
    const { settings } = atRest("b");
    await cloud.create(`${zoneB}/disks`, { name: "etcd", sizeGb: 1 });
    const metadata = {
      [metadataKey.cluster]: printClusterMetadata(settings, "192.0.2.1"),
      [metadataKey.role]: "join",
      [metadataKey.kubernetesVersion]: "1.36.3",
      [metadataKey.image]: "debian-cloud/debian-12",
      "quorate-mirrors": '{"packages":"https://127.0.0.1:1"}',
      [metadataKey.etcdVersion]: "3.6.16",
    };
    await cloud.instance(name, script, { disk: "etcd", metadata });
  }, 600_000);
  afterAll(() => cloud.close(), patience);

  /** Waits until the console says something, since the last boot. */
  function said(words: RegExp): Promise<string> {
    let contents = "";
    return until(
      () => `the console says ${words}; it says\n${contents}`,
      async () => {
        contents = (await cloud.get(`${zoneB}/instances/${name}/serialPort?port=1`)).body.contents;
        const boot = contents.slice(contents.lastIndexOf("Booting "));
        return words.test(boot) ? boot : null;
      },
    );
  }
  const restart = async () => {
    for (const verb of ["stop", "start"]) await cloud.create(`${zoneB}/instances/${name}/${verb}`, {});
  };
  const id = async (): Promise<string> => (await cloud.get(`${zoneB}/instances/${name}`)).body.id;
  const run = async (text: string) => inside(cloud.place, { name, id: await id() }, text);

  test(
    "a mirror that is away for a while delays a new replica, and the console says why",
    async () => {
      await said(/^quorate-boot\[\d+\]: quorate: failed, retrying: https:\S+kubeadm\S*: .*refused/m);
      // The installation itself runs in test/control-plane/mirror.
      await run("echo v1.36.3 >/var/lib/installed; rm /var/lib/quorate/installing");
      const boot = await said(/waiting: Secret Manager/);
      expect(boot).toMatch(/startup-script exit status 0/);
    },
    patience,
  );

  test(
    "who died after joining etcd goes on with the keys it has: it may no longer read them from Secret Manager",
    async () => {
      await run(joinEtcd);
      await restart();
      expect(await said(/waiting: joining failed/)).not.toContain("Secret Manager");
    },
    patience,
  );

  test(
    "a member that was upgraded by hand starts without a mirror and without Secret Manager, and takes no draft for a manifest",
    async () => {
      await run(becomeMember);
      await restart();
      const boot = await said(/replica prod-b of cluster prod is up/);
      expect(boot).toContain("metadata says 1.36.3");
      expect(boot).toContain("pods may reach the metadata server");
      expect(await run("systemctl is-active kubelet; ls /etc/kubernetes/manifests")).toBe("active\netcd.yaml");
      await until("its pod runs", async () => ((await run("pgrep --full 'sleep 1000' || true")) ? true : null));
    },
    patience,
  );

  test(
    "a member starts although the metadata server had no startup script when it was asked",
    async () => {
      const answerAgain = await withoutMetadata(cloud.place, await id());
      await restart();
      await said(/No startup scripts to run/);
      await answerAgain();
      expect(await said(/replica prod-b of cluster prod is up/)).not.toContain("quorate: starting");
    },
    patience,
  );
});
