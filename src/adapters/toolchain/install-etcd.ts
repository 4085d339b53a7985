import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { minorOf } from "../../cluster/releases/releases.ts";
import { InstallError } from "./install-error.ts";
import { type InstallOptions, obtainArchive, type Release } from "./install-terraform.ts";

/** The releases that drills use, one for each minor, with the sum of its archive for Linux on amd64. */
const pinned = [
  { version: "3.6.16", sums: ["c8c0d96d8292ef085deabbf735e9561d3d396768e4d606df005aa25964f21911"] },
  { version: "3.7.3", sums: ["5dfa9cc3b3ce3b4b491fbcc2057d3daa166bcc6676f743fcd20f8e5760cb9775"] },
] as const;

/** Returns the release that reads the snapshots of this version: etcd cannot open the data of a newer minor. */
export function etcdReleaseFor(version: string): Release {
  return pinned.findLast((release) => minorOf(release.version) <= minorOf(version)) ?? pinned[0];
}

const official = "https://github.com/etcd-io/etcd/releases/download";
const programs = ["etcd", "etcdctl", "etcdutl"];
const useOwn = "Set QUORATE_ETCD to a folder with etcd, etcdctl and etcdutl";

/**
 * Returns the folder with etcd's programs: the one that QUORATE_ETCD names, or `options.programs`, which must exist, after
 * unpacking the release into it. Throws InstallError.
 */
export async function provideEtcd(
  env: NodeJS.ProcessEnv,
  options: InstallOptions,
  { version, sums }: Release,
): Promise<string> {
  const own = env["QUORATE_ETCD"];
  if (own) {
    const lacking = programs.find((program) => !existsSync(join(own, program)));
    if (lacking === undefined) return resolve(own);
    throw new InstallError("missing-program", `QUORATE_ETCD names ${own}, which has no ${lacking}`, useOwn);
  }
  if (process.platform !== "linux" || process.arch !== "x64") {
    const message = `Quorate cannot install etcd on ${process.platform} (${process.arch})`;
    throw new InstallError("unsupported-platform", message, useOwn);
  }
  const name = `etcd-v${version}-linux-amd64`;
  const mirror = (env["QUORATE_ETCD_MIRROR"] || official).replace(/\/+$/, "");
  const input = await obtainArchive(join(options.archives, `${name}.tar.gz`), options, {
    program: "etcd",
    url: `${mirror}/v${version}/${name}.tar.gz`,
    sums,
    ifUnreachable: `${useOwn}, or name a mirror in QUORATE_ETCD_MIRROR`,
    ifUnwritable: "Set XDG_CACHE_HOME to a folder that you may write",
    ifWrong: "Compare the sum with the release's SHA256SUMS, and find out who has changed the file or the mirror",
  });
  const members = programs.map((program) => `${name}/${program}`);
  execFileSync("tar", ["-xzf", "-", "-C", options.programs, "--strip-components=1", ...members], { input });
  return options.programs;
}
