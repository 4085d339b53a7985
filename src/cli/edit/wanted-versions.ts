import { etcdVersionProblem, kubernetesVersionProblem } from "../../cluster/file/versions.ts";
import type { Problem } from "../../cluster/problem.ts";
import { type FileVersions, movedTo, nextRelease } from "../../cluster/releases/next-versions.ts";
import {
  etcdReleases,
  kubernetesReleases,
  type Minor,
  minorOf,
  minors,
  newestOf,
} from "../../cluster/releases/releases.ts";

/**
 * Returns the versions that the arguments of `quorate upgrade` ask for, or what is wrong with them. `nodes`: the oldest kubelet of the live
 * cluster. An emulation and a rollback keep that version, because the file may name one that was never reached.
 */
export function wantedVersions(
  present: FileVersions,
  argument: string | undefined,
  { etcd, commit }: { readonly etcd: boolean; readonly commit: boolean },
  nodes?: string,
): FileVersions | Problem {
  const { kubernetesVersion, emulatedVersion } = present;
  const older = nodes !== undefined && minorOf(nodes) < minorOf(kubernetesVersion) ? nodes : emulatedVersion;
  const typed = argument?.replace(/^v/, "");
  const version = typed && (etcd && !typed.startsWith("3.") ? typed : inFull(typed, older));
  if (etcd && !version)
    return {
      code: "Q181",
      message: "The version of etcd is missing",
      remedy: "Name it, as in `quorate upgrade FILE 3.7 --etcd`",
    };
  if (version && etcd) return etcdVersionProblem(version) ?? { ...present, etcdVersion: version };
  // An upgrade that is still emulated comes before the next one.
  const next = emulatedVersion === undefined && !commit ? nextRelease(kubernetesVersion) : undefined;
  const wanted = version ?? next ?? kubernetesVersion;
  const problem = kubernetesVersionProblem(wanted);
  if (problem !== undefined) {
    const last = minors.at(-1) as Minor;
    const remedy = `Name a version from 1.${minors[0]} to 1.${last}, such as 1.${last} or ${newestOf(last)}`;
    return { ...problem, remedy: wanted.startsWith("3.") ? "For a version of etcd, add --etcd" : remedy };
  }
  const moved = movedTo(present, wanted);
  if (commit) return { ...moved, emulatedVersion: undefined };
  const emulatesNodes = nodes !== undefined && minorOf(nodes) === minorOf(kubernetesVersion) && moved.emulatedVersion;
  return emulatesNodes ? { ...moved, emulatedVersion: nodes } : moved;
}

/** Completes a minor such as 1.37: with the version before an upgrade if it is of that minor, else with the newest known patch release. */
function inFull(version: string, older: string | undefined): string {
  if (!/^\d+\.\d+$/.test(version)) return version;
  if (older?.startsWith(`${version}.`)) return older;
  const releases: Readonly<Record<number, { readonly patch: number }>> = version.startsWith("3.")
    ? etcdReleases
    : kubernetesReleases;
  return `${version}.${releases[minorOf(version)]?.patch ?? 0}`;
}
