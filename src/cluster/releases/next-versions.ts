import type { ClusterSpec } from "../cluster-spec.ts";
import { compareVersions, kubernetesReleases, type Minor, minorOf, minors, newestOf } from "./releases.ts";

/** The versions in a cluster file. undefined: the key is absent. */
export interface FileVersions {
  readonly kubernetesVersion: string;
  readonly emulatedVersion: string | undefined;
  readonly etcdVersion: string | undefined;
}

export function fileVersions({ kubernetesVersion, emulatedVersion, etcd }: ClusterSpec): FileVersions {
  return { kubernetesVersion, emulatedVersion, etcdVersion: etcd.version };
}

/** Returns the versions after a move to this Kubernetes. A newer minor emulates the present version, so that it can be reverted. */
export function movedTo(versions: FileVersions, kubernetesVersion: string): FileVersions {
  const step = minorOf(kubernetesVersion) - minorOf(versions.kubernetesVersion);
  const kept = step === 0 ? versions.emulatedVersion : undefined;
  return { ...versions, kubernetesVersion, emulatedVersion: step === 1 ? versions.kubernetesVersion : kept };
}

/** Returns the newest known patch release, or else the next minor; undefined if there is neither. */
export function nextRelease(version: string): string | undefined {
  const releases = minors.filter((minor) => minor >= minorOf(version)).map(newestOf);
  return releases.find((release) => compareVersions(release, version) > 0);
}

/** An upgrade that is due, and why. */
export interface DueUpgrade {
  readonly versions: FileVersions;
  readonly reason: string;
}

/** A minor is upgraded so many days before its end, which leaves time for a soak. */
const noticeDays = 90;

/** What decides whether an upgrade is due. */
export interface Circumstances {
  /** In milliseconds since the epoch. */
  readonly now: number;
  /** Whether an emulated upgrade has run long enough to be committed. */
  readonly isSoaked: boolean;
  /** Returns the latest release of a minor. */
  newest(minor: Minor): Promise<string>;
}

/** Returns the one upgrade to propose now: a commit, else a new minor, else a patch release. */
export async function dueUpgrade(
  versions: FileVersions,
  { now, isSoaked, newest }: Circumstances,
): Promise<DueUpgrade | undefined> {
  const { kubernetesVersion, emulatedVersion } = versions;
  const minor = minorOf(kubernetesVersion);
  if (emulatedVersion !== undefined && isSoaked)
    return {
      versions: { ...versions, emulatedVersion: undefined },
      reason: `The soak of Kubernetes ${kubernetesVersion} is over`,
    };
  const { endOfSupport } = kubernetesReleases[minor];
  const next = minors.find((each) => each > minor);
  if (emulatedVersion === undefined && next !== undefined && Date.parse(endOfSupport) - now < noticeDays * 86_400_000)
    return {
      versions: movedTo(versions, await newest(next)),
      reason: `The last day of security fixes for Kubernetes 1.${minor} is ${endOfSupport}`,
    };
  const patch = await newest(minor);
  if (compareVersions(patch, kubernetesVersion) <= 0) return undefined;
  return { versions: movedTo(versions, patch), reason: `Kubernetes ${patch} is released` };
}
