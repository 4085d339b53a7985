import type { Diagnostic } from "../../cluster/diagnostic.ts";
import { compareVersions, type Minor, minorOf, minors, newestOf } from "../../cluster/releases/releases.ts";
import { type FieldPath, refusal } from "../../plan/refusal.ts";
import type { ChangeRequest, Deletion } from "../../plan/request.ts";
import { allInstances } from "../../topology/fleet.ts";
import type { Instance, Topology } from "../../topology/topology.ts";
import { controlPlaneVersion, effectiveVersion, kubeletVersion } from "../../topology/upgrade/versions.ts";
import { oldestEtcd } from "../voters/etcd-version.ts";

const kubernetesPath = ["spec", "kubernetesVersion"];
const etcdPath = ["spec", "etcd", "version"];

/** Refuses changes of versions that break the skew policy or that stored data does not allow (R15). */
export function versionRefusals(
  observed: Topology,
  desired: Topology,
  request: Exclude<ChangeRequest, Deletion>,
): Diagnostic[] {
  const [wanted] = desired.replicas;
  // A restore replaces the old instances, and checks the version of its backup itself.
  if (wanted === undefined || request.kind === "restore" || observed.restore !== undefined) return [];
  const refused =
    request.kind === "recover"
      ? recoveryRefusal(observed, wanted)
      : (kubernetesRefusal(observed, wanted) ?? etcdRefusal(observed, wanted, request.etcdVersion));
  return refused === undefined ? [] : [refused];
}

/** Refuses a recovery into another version: it keeps kubeadm's configuration and add-ons as they are. */
function recoveryRefusal(observed: Topology, wanted: Instance): Diagnostic | undefined {
  const running = allInstances(observed).map(kubeletVersion);
  if (running.length === 0 || running.includes(kubeletVersion(wanted))) return undefined;
  const remedy = `Set kubernetesVersion back to ${running[0]}, recover, and then upgrade`;
  return refuse("A recovery cannot also change the version of Kubernetes", remedy, kubernetesPath);
}

function kubernetesRefusal({ replicas, pools = [] }: Topology, wanted: Instance): Diagnostic | undefined {
  const nodes = [...replicas, ...pools].map(kubeletVersion).toSorted(compareVersions);
  const [oldest, newest] = [nodes[0], nodes.at(-1)];
  if (oldest === undefined || newest === undefined) return undefined;
  const asked = controlPlaneVersion(wanted);
  if (minorOf(wanted.kubernetesVersion) > minorOf(oldest) + 1) {
    const between = minors.filter((minor) => minor > minorOf(oldest) && minor < minorOf(wanted.kubernetesVersion));
    const begun = (minor: Minor) =>
      replicas.find((each) => minorOf(each.kubernetesVersion) === minor)?.kubernetesVersion;
    const road = [...between.map((minor) => begun(minor) ?? newestOf(minor)), wanted.kubernetesVersion];
    return refuse(
      `Kubernetes cannot skip a minor: the cluster runs ${oldest}, and the file asks for ${asked}`,
      `Upgrade in changes of their own: ${road.join(", then ")}. Apply each without emulatedVersion before the next`,
      kubernetesPath,
    );
  }
  if (minorOf(effectiveVersion(wanted)) >= minorOf(newest)) return undefined;
  return refuse(
    `Kubernetes cannot go back from ${newest} to ${asked}: its kubelets and its data are of that minor`,
    `Keep kubernetesVersion at ${newest}, without emulatedVersion. To undo an upgrade, write the old version and restore a backup of it with \`quorate restore\``,
    kubernetesPath,
  );
}

function etcdRefusal(observed: Topology, wanted: Instance, etcd: string | undefined): Diagnostic | undefined {
  const oldest = oldestEtcd(observed);
  if (etcd === undefined || oldest === undefined) return undefined;
  if (allInstances(observed).every(({ etcdVersion = etcd }) => etcdVersion === etcd)) return undefined;
  // etcd keeps its old format until the last member has the new minor.
  if (minorOf(etcd) < minorOf(oldest))
    return refuse(
      `etcd cannot go back from ${oldest} to ${etcd}`,
      `Set spec.etcd.version to ${oldest}. Or keep this file, and restore a backup from before the upgrade with \`quorate restore\``,
      etcdPath,
    );
  const differs = (replica: Instance) =>
    controlPlaneVersion(replica) !== controlPlaneVersion(wanted) || kubeletVersion(replica) !== kubeletVersion(wanted);
  if (!observed.replicas.some(differs)) return undefined;
  return refuse(
    "Kubernetes and etcd cannot change their versions in one plan",
    `Set spec.etcd.version back to ${oldest}, and change it after Kubernetes' upgrade`,
    etcdPath,
  );
}

function refuse(message: string, remedy: string, path: FieldPath): Diagnostic {
  return refusal("Q051", message, remedy, path).refused;
}
