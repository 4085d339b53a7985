import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { canMakeNamespaces } from "../kit/local-cloud/namespace-cloud.ts";
import { ControlPlaneLab, patience } from "./control-plane-lab.ts";
import { inside } from "./inside.ts";

const name = "life-b";
const wanted = { zones: "b", internal: true } as const;
/** Gives all certificates of the replica, its kubelet's too, a life of one second, and waits until it is over. */
const age = `
set -e
cd /var/lib/quorate
printf '%s\\n' 'apiVersion: kubeadm.k8s.io/v1beta4' 'kind: ClusterConfiguration' 'certificateValidityPeriod: 1s' \\
  "kubernetesVersion: $(kubeadm version --output short)" > short.yaml
kubeadm certs renew all --config short.yaml
server=$(grep server: /etc/kubernetes/kubelet.conf)
kubeadm kubeconfig user --config short.yaml --validity-period 1s --client-name system:node:${name} --org system:nodes \\
  | sed "s#^    server:.*#$server#" > kubelet.conf
mv kubelet.conf /etc/kubernetes/kubelet.conf
while openssl x509 -checkend 0 -noout -in /etc/kubernetes/pki/etcd/server.crt; do sleep 0.2; done
`;

(canMakeNamespaces ? describe : describe.skip)("a cluster that was switched off for more than a year", () => {
  let lab: ControlPlaneLab;

  beforeAll(async () => {
    lab = await ControlPlaneLab.open();
    // Its endpoint is one that only the network reaches (B2).
    await lab.apply(wanted);
    await lab.clients.kubectl("create", "configmap", "kept", "--from-literal=word=quorate");
  }, patience);
  afterAll(() => lab?.close(), patience);

  test(
    "comes back when its instance is started: the certificates are renewed at boot, and nothing is lost",
    async () => {
      await inside(lab.place, await lab.instance(name), age);
      await lab.restart(name);
      const restarted = Date.now();
      const word = () => lab.clients.kubectl("get", "configmap", "kept", "--output=jsonpath={.data.word}");
      await lab.until("the API answers", async () => (await word()) === "quorate");
      const lease = ["get", "lease", name, "--namespace=kube-node-lease", "--output=jsonpath={.spec.renewTime}"];
      await lab.until(
        "the API server takes the kubelet's new certificate",
        async () => Date.parse(await lab.clients.kubectl(...lease)) > restarted,
      );
      expect(await lab.lastBoot(name)).toMatch(/renewing certificates[\s\S]*renewing the kubelet's client certificate/);
      await lab.rest(wanted);
    },
    patience,
  );
});
