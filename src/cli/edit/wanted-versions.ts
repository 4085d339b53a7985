import { etcdVersionProblem, kubernetesVersionProblem } from "../../cluster/file/versions.ts";
import type { Problem } from "../../cluster/problem.ts";
import { type FileVersions, movedTo, nextRelease } from "../../cluster/releases/next-versions.ts";
import { etcdReleases, kubernetesReleases, minorOf } from "../../cluster/releases/releases.ts";

/** Returns the versions that the arguments of `quorate upgrade` ask for, or what is wrong with them. */
export function wantedVersions(
  present: FileVersions,
  argument: string | undefined,
  { etcd, commit }: { readonly etcd: boolean; readonly commit: boolean },
): FileVersions | Problem {
  const { kubernetesVersion, emulatedVersion } = present;
  const version = argument && inFull(argument.replace(/^v/, ""), emulatedVersion);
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
  if (problem === undefined) return { ...movedTo(present, wanted), ...(commit && { emulatedVersion: undefined }) };
  return wanted.startsWith("3.") ? { ...problem, remedy: "For a version of etcd, add --etcd" } : problem;
}

/** Completes a minor such as 1.37: with the emulated version if it is of that minor, else with the newest known patch release. */
function inFull(version: string, emulated: string | undefined): string {
  if (!/^\d+\.\d+$/.test(version)) return version;
  if (emulated?.startsWith(`${version}.`)) return emulated;
  const releases: Readonly<Record<number, { readonly patch: number }>> = version.startsWith("3.")
    ? etcdReleases
    : kubernetesReleases;
  return `${version}.${releases[minorOf(version)]?.patch ?? 0}`;
}
