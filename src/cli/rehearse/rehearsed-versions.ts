import type { ClusterSpec } from "../../cluster/cluster-spec.ts";
import { type FileVersions, fileVersions } from "../../cluster/releases/next-versions.ts";
import { minorOf } from "../../cluster/releases/releases.ts";

/** The releases that the lab builds (scripts/kubernetes/programs.ts): the usual ones, and those that it can upgrade to. */
export const labReleases = { kubernetes: ["1.36.3", "1.37.3"], etcd: ["3.6.16", "3.7.5"] } as const;

/**
 * Returns the versions that a rehearsal runs before and after a change. The lab has one pair of releases, so any upgrade becomes the one
 * between these two, with the same steps.
 */
export function rehearsedVersions(from: ClusterSpec, to: ClusterSpec): readonly [FileVersions, FileVersions] {
  const [was, is] = [fileVersions(from), fileVersions(to)];
  const [old, next] = labReleases.kubernetes;
  const isSameMinor = minorOf(was.kubernetesVersion) === minorOf(is.kubernetesVersion);
  const isPatch =
    isSameMinor && was.kubernetesVersion !== is.kubernetesVersion && !was.emulatedVersion && !is.emulatedVersion;
  const oldest = Math.min(...[was, is].map((each) => minorOf(each.emulatedVersion ?? each.kubernetesVersion)));
  const changesEtcd = is.etcdVersion !== undefined && is.etcdVersion !== (was.etcdVersion ?? labReleases.etcd[0]);
  const inLab = (versions: FileVersions, isAfter: boolean): FileVersions => ({
    kubernetesVersion: minorOf(versions.kubernetesVersion) > oldest || (isPatch && isAfter) ? next : old,
    emulatedVersion: versions.emulatedVersion && old,
    etcdVersion: changesEtcd && isAfter ? labReleases.etcd[1] : undefined,
  });
  return [inLab(was, false), inLab(is, true)];
}

/** True if these versions need the lab's second releases. */
export function needsUpgrades({ kubernetesVersion, etcd }: ClusterSpec): boolean {
  return kubernetesVersion !== labReleases.kubernetes[0] || etcd.version !== undefined;
}
