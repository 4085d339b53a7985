import { backupsOf } from "../../backup/state.ts";
import { compareVersions, minorOf, newestOf } from "../../cluster/releases/releases.ts";
import { allInstances } from "../../topology/fleet.ts";
import type { Instance, Topology } from "../../topology/topology.ts";
import { controlPlaneVersion, effectiveVersion, isUpgrade, kubeletVersion } from "../../topology/upgrade/versions.ts";
import type { Stake } from "../risk/kind.ts";

/** A plan's change of version. */
interface VersionChange {
  /** For a headline, such as "upgrade Kubernetes from 1.36.3 to 1.37.3". */
  readonly phrase: string;
  readonly stake: Stake;
}

/** Returns what a plan does to the versions of Kubernetes and etcd, and whether there is a way back. */
export function versionChanges(from: Topology, to: Topology): readonly VersionChange[] {
  return [kubernetesChange(from, to), etcdChange(from, to)].flatMap((change) => {
    if (change === undefined) return [];
    const { phrase, does, wayBack, doubt, advice } = change;
    const notes = [wayBack, backupsOf(to) === undefined && "the cluster has no backups", doubt, advice].filter(Boolean);
    const text = `${does}${wayBack ? "" : ", with no way back but a restore"}${notes.length > 0 ? `: ${notes.join("; ")}` : ""}`;
    return [{ phrase, stake: { kind: wayBack ? "upgrade" : "noWayBack", text } }];
  });
}

interface Change {
  readonly phrase: string;
  readonly does: string;
  /** Absent: there is none. */
  readonly wayBack?: string;
  readonly doubt?: string;
  readonly advice?: string;
}

const revert = "reverting this change rolls it back";

function kubernetesChange({ replicas }: Topology, to: Topology): Change | undefined {
  const [is] = to.replicas;
  // A plan that leaves the versions mixed, such as a defragmentation, does not change them.
  const isMixed = new Set(to.replicas.map((each) => `${controlPlaneVersion(each)} ${kubeletVersion(each)}`)).size > 1;
  if (is === undefined || isMixed) return undefined;
  const was = replicas.find((each) => controlPlaneVersion(each) !== controlPlaneVersion(is));
  const next = controlPlaneVersion(is);
  if (was === undefined) {
    const kubelet = kubeletVersion(is);
    if (replicas.every((each) => kubeletVersion(each) === kubelet)) return undefined;
    return {
      phrase: `update the kubelets to ${kubelet}`,
      does: `Updates the kubelets to ${kubelet}`,
      wayBack: "the control planes stay as they are",
    };
  }
  const way = `Kubernetes from ${controlPlaneVersion(was)} to ${next}`;
  if (!isUpgrade(withoutEtcd(was), withoutEtcd(is)))
    return { phrase: `roll back ${way}`, does: `Rolls back ${way}`, wayBack: "no data is lost" };
  const known = newestOf(minorOf(is.kubernetesVersion));
  const doubt = compareVersions(is.kubernetesVersion, known) > 0 && {
    doubt: `check that this release exists, because Quorate knows none after ${known}`,
  };
  const upgrade = { phrase: `upgrade ${way}`, does: `Upgrades ${way}`, ...doubt };
  if (minorOf(effectiveVersion(was)) === minorOf(effectiveVersion(is)))
    return {
      ...upgrade,
      wayBack: revert,
      ...(is.emulatedVersion && { advice: "removing emulatedVersion later commits it and upgrades the nodes" }),
    };
  if (was.emulatedVersion !== undefined)
    return { phrase: `commit the upgrade to Kubernetes ${next}`, does: `Commits the upgrade to Kubernetes ${next}` };
  return { ...upgrade, advice: `with emulatedVersion ${was.kubernetesVersion} it could be reverted` };
}

function etcdChange(from: Topology, to: Topology): Change | undefined {
  const versions = (topology: Topology) => allInstances(topology).flatMap(({ etcdVersion }) => etcdVersion ?? []);
  const [is] = new Set(versions(to));
  const was = versions(from).find((version) => version !== is);
  // Members that differ stay so, unless the file names a version.
  if (is === undefined || was === undefined || versions(to).includes(was)) return undefined;
  const way = `etcd from ${was} to ${is}`;
  if (compareVersions(is, was) < 0)
    return { phrase: `roll back ${way}`, does: `Rolls back ${way}`, wayBack: "no data is lost" };
  return {
    phrase: `upgrade ${way}`,
    does: `Upgrades ${way}`,
    ...(minorOf(is) === minorOf(was) && { wayBack: revert }),
  };
}

function withoutEtcd({ etcdVersion: _, ...instance }: Instance): Instance {
  return instance;
}
