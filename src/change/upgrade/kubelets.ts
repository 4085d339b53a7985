import { compareVersions } from "../../cluster/releases/releases.ts";
import { changedAll, instancesOf } from "../../topology/fleet.ts";
import { kubeletVersion, withVersions } from "../../topology/upgrade/versions.ts";
import { isHealthy } from "../health.ts";
import { find, type Proposal, type Situation, stays } from "../situation.ts";

/**
 * Gives the next instance the wanted kubelet. Replicas go first: the first one also updates kubeadm's configuration, kube-proxy and
 * CoreDNS. Upgrades come after all control planes (R15). Rollbacks come before them, as far as instances are healthy.
 */
export function updateKubelets(
  { current, target, health }: Situation,
  which: "rollbacks" | "all",
): Proposal | undefined {
  const all = instancesOf(current).toSorted((a, b) => Number(b.fleet.serves) - Number(a.fleet.serves));
  for (const { fleet, instance } of all) {
    const wanted = find(target, fleet, instance.name);
    if (wanted === undefined || !stays(instance, wanted) || current.remove.includes(instance.name)) continue;
    const version = kubeletVersion(wanted);
    const order = compareVersions(version, kubeletVersion(instance));
    if (order === 0 || (which === "rollbacks" && (order > 0 || !isHealthy(health, instance.name, [instance]))))
      continue;
    const isFirst = fleet.serves && current.replicas.every((replica) => kubeletVersion(replica) !== version);
    const updated = withVersions(instance, fleet.serves ? instance : wanted, version);
    return {
      kind: "update-kubelet",
      subject: instance.name,
      title: `Update ${isFirst ? "kube-proxy, CoreDNS and " : ""}the kubelet of ${instance.name} to ${version}`,
      before: current,
      after: changedAll(current, (each) => (each === instance ? updated : each)),
      endpoint: { interruption: "none", reason: "the API server and etcd keep running" },
    };
  }
  return undefined;
}
