import type { ControlPlaneLab } from "../control-plane-lab.ts";
import { inside } from "../inside.ts";

/** What kubeadm misses where no container runs. */
const ignored =
  "CoreDNSUnsupportedPlugins,CoreDNSMigration,CreateJob,ControlPlaneNodesReady,ImagePull,SystemVerification,CRI,ContainerRuntimeVersion";

/** Upgrades a replica in a namespace as kubeadm's guide says. */
export async function upgradeByHand(
  lab: ControlPlaneLab,
  name: string,
  version: string,
  isFirst: boolean,
): Promise<void> {
  const staged = `/usr/local/lib/quorate/kubernetes/${version}`;
  const command = isFirst ? `apply v${version} --yes` : "node";
  const upgrade = `${staged}/kubeadm upgrade ${command} --ignore-preflight-errors=${ignored} --patches=/var/lib/quorate/replica-patches`;
  const script = `set -e; ${upgrade} >&2; cp --remove-destination ${staged}/kube* /usr/bin; systemctl restart kubelet`;
  await inside(lab.place, await lab.instance(name), script);
}
