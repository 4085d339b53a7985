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
    const { phrase, does, wayBack, notes = [] } = change;
    const hasBackups = backupsOf(to) !== undefined;
    const noBackups = `the cluster has no backups${wayBack ? "" : ", so turn them on first"}`;
    const all = [wayBack, !hasBackups && noBackups, ...notes].filter(Boolean);
    const noWayBack = `, with no way back${hasBackups ? " but a restore" : ""}`;
    const text = `${does}${wayBack ? "" : noWayBack}${all.length > 0 ? `: ${all.join("; ")}` : ""}`;
    return [{ phrase, stake: { kind: wayBack ? "upgrade" : "noWayBack", text } }];
  });
}

interface Change {
  readonly phrase: string;
  readonly does: string;
  /** Absent: there is none. */
  readonly wayBack?: string;
  readonly notes?: readonly string[];
}

function kubernetesChange({ replicas }: Topology, to: Topology): Change | undefined {
  const [is] = to.replicas.map(withoutEtcd);
  // A plan that leaves the versions mixed, such as a defragmentation, does not change them.
  const isMixed = new Set(to.replicas.map((each) => `${controlPlaneVersion(each)} ${kubeletVersion(each)}`)).size > 1;
  if (is === undefined || isMixed) return undefined;
  const next = controlPlaneVersion(is);
  // After a failed upgrade some replicas go back and others forward. The oldest one decides whether there is a way back.
  const [was] = replicas
    .map(withoutEtcd)
    .filter((each) => controlPlaneVersion(each) !== next)
    .toSorted((a, b) => Number(isUpgrade(b, a)) - Number(isUpgrade(a, b)));
  const kubelet = kubeletVersion(is);
  const oldKubelet = replicas.map(kubeletVersion).find((version) => version !== kubelet);
  const doubts = [...new Set([was && is.kubernetesVersion, oldKubelet && kubelet])].flatMap(doubtAbout);
  if (was === undefined) {
    if (oldKubelet === undefined) return undefined;
    return {
      phrase: `update the kubelets to ${kubelet}`,
      does: `Updates the kubelets to ${kubelet}`,
      wayBack: "the control planes stay as they are",
      notes: doubts,
    };
  }
  const way = `Kubernetes from ${controlPlaneVersion(was)} to ${next}`;
  const minor = (replica: Instance): number => minorOf(effectiveVersion(replica));
  if (!isUpgrade(was, is)) {
    const newest = Math.max(...replicas.map(minor));
    const wayBack = newest > minor(is) ? `objects may lose fields that only 1.${newest} has` : "no data is lost";
    return { phrase: `roll back ${way}`, does: `Rolls back ${way}`, wayBack };
  }
  const upgrade = { phrase: `upgrade ${way}`, does: `Upgrades ${way}` };
  if (minor(was) === minor(is)) {
    const nodes = oldKubelet ? [`emulatedVersion takes the nodes from ${oldKubelet} to ${kubelet}`] : [];
    const ofEmulation = [...nodes, "removing emulatedVersion later commits it and upgrades the nodes"];
    // After a failed upgrade, a revert would restore the file that names the version which failed.
    const isCorrection = replicas.some((each) => ![next, controlPlaneVersion(was)].includes(controlPlaneVersion(each)));
    return {
      ...upgrade,
      wayBack: `${isCorrection ? `going back to ${controlPlaneVersion(was)}` : "reverting this change"} rolls it back`,
      notes: [...doubts, ...(is.emulatedVersion ? ofEmulation : [])],
    };
  }
  if (was.emulatedVersion !== undefined)
    return { phrase: `commit the upgrade to Kubernetes ${next}`, does: `Commits the upgrade to Kubernetes ${next}` };
  return { ...upgrade, notes: [...doubts, `with emulatedVersion ${was.kubernetesVersion} it could be reverted`] };
}

function doubtAbout(version: string | undefined): string[] {
  if (version === undefined) return [];
  const known = newestOf(minorOf(version));
  return compareVersions(version, known) > 0
    ? [`check that ${version} exists, because Quorate knows none after ${known}`]
    : [];
}

function etcdChange(from: Topology, to: Topology): Change | undefined {
  const versions = (topology: Topology) => allInstances(topology).flatMap(({ etcdVersion }) => etcdVersion ?? []);
  const [is] = new Set(versions(to));
  const was = versions(from)
    .toSorted(compareVersions)
    .find((version) => version !== is);
  // Members that differ stay so, unless the file names a version.
  if (is === undefined || was === undefined || versions(to).includes(was)) return undefined;
  const way = `etcd from ${was} to ${is}`;
  if (compareVersions(is, was) < 0)
    return { phrase: `roll back ${way}`, does: `Rolls back ${way}`, wayBack: "no data is lost" };
  return {
    phrase: `upgrade ${way}`,
    does: `Upgrades ${way}`,
    // A revert may remove the key, and then members keep their version.
    ...(minorOf(is) === minorOf(was) && { wayBack: `setting etcd.version to ${was} rolls it back` }),
  };
}

function withoutEtcd({ etcdVersion: _, ...instance }: Instance): Instance {
  return instance;
}
