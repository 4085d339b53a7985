import type { ControlPlaneLab } from "../control-plane-lab.ts";
import { inside } from "../inside.ts";

const settings = {
  // What kubeadm misses where no container runs.
  ignorePreflightErrors: [
    ...["CoreDNSUnsupportedPlugins", "CoreDNSMigration", "CreateJob", "ControlPlaneNodesReady"],
    ...["ImagePull", "SystemVerification", "CRI", "ContainerRuntimeVersion"],
  ],
  patches: { directory: "/var/lib/quorate/replica-patches" },
};
const configuration = JSON.stringify({
  apiVersion: "kubeadm.k8s.io/v1beta4",
  kind: "UpgradeConfiguration",
  apply: settings,
  node: settings,
  // As at the cluster's creation. The startup probes follow from it, and kubeadm does not store it.
  timeouts: { controlPlaneComponentHealthCheck: "10m0s" },
});

/** Upgrades a replica in a namespace as kubeadm's guide says. */
export async function upgradeByHand(
  lab: ControlPlaneLab,
  name: string,
  version: string,
  isFirst: boolean,
): Promise<void> {
  const staged = `/usr/local/lib/quorate/kubernetes/${version}`;
  const script = `set -e
    echo '${configuration}' >/tmp/upgrade.yaml
    ${staged}/kubeadm upgrade ${isFirst ? `apply v${version} --yes` : "node"} --config=/tmp/upgrade.yaml >&2
    cp --remove-destination ${staged}/kube* /usr/bin
    systemctl restart kubelet`;
  await inside(lab.place, await lab.instance(name), script);
}
