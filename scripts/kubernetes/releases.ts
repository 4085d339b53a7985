import { execFile, spawnSync } from "node:child_process";
import { mkdir, readdir, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { BuildError } from "../go/build-error.ts";
import { buildOnce } from "../go/build-once.ts";
import {
  ETCD_VERSION,
  ensureKubernetes,
  ensureNextEtcd,
  ensureNextKubernetes,
  KUBERNETES_VERSION,
  NEXT_ETCD_VERSION,
  NEXT_KUBERNETES_VERSION,
} from "./programs.ts";

interface Options {
  log(line: string): void;
}

/** Two real patch releases that need no build. */
export const PATCH_RELEASES = ["1.34.0", "1.34.3"] as const;
/** False if they cannot be installed, so that their tests are skipped. */
export const hasPatchReleases = spawnSync("micromamba", ["--version"]).status === 0;
const condaBuild = "h6950dcc_0";

/** Folders with programs, by their version of Kubernetes or etcd. */
export type Releases = Readonly<Record<string, string>>;

/** Returns the releases to which the lab's own can be upgraded. Throws BuildError. */
export async function ensureNextReleases(options: Options): Promise<Releases> {
  return {
    [NEXT_KUBERNETES_VERSION]: await ensureNextKubernetes(options),
    [NEXT_ETCD_VERSION]: await ensureNextEtcd(options),
  };
}

/** Returns conda-forge's builds of the two patch releases. Throws BuildError. */
export async function ensurePatchReleases({ log }: Options): Promise<Releases> {
  const install = (version: string) =>
    buildOnce({
      what: `Kubernetes ${version}`,
      kind: "conda-kubernetes",
      inputs: [version, condaBuild],
      log,
      build: async (draft) => {
        const [prefix, root] = [join(draft, "prefix"), join(draft, "root")];
        const packages = ["server", "node", "client"].map((part) => `kubernetes-${part}=${version}=${condaBuild}`);
        const words = [
          "create",
          "--quiet",
          "--yes",
          "--prefix",
          prefix,
          "--no-deps",
          "--override-channels",
          "--channel",
          "conda-forge",
        ];
        const env = { ...process.env, MAMBA_ROOT_PREFIX: root, MAMBA_REGISTER_ENVS: "false" };
        await promisify(execFile)("micromamba", [...words, ...packages], { env }).catch((cause: unknown) => {
          throw new BuildError(
            "build-failed",
            `Kubernetes ${version} cannot be installed from conda-forge.`,
            "Install micromamba.",
            { cause },
          );
        });
        await rename(join(prefix, "bin"), join(draft, "bin"));
        for (const folder of [prefix, root]) await rm(folder, { recursive: true, force: true });
      },
    });
  const releases: Record<string, string> = {};
  for (const version of PATCH_RELEASES) releases[version] = join(await install(version), "bin");
  return releases;
}

/** Returns a folder like that of `ensureKubernetes`, which also has its own and these programs under `releases/VERSION`. */
export async function ensureKubernetesWith(releases: Releases, { log }: Options): Promise<string> {
  const own = await ensureKubernetes({ log });
  const all = { [KUBERNETES_VERSION]: own, [ETCD_VERSION]: own, ...releases };
  const link = async (from: string, to: string) => {
    await mkdir(to, { recursive: true });
    await promisify(execFile)("cp", ["--link", ...(await readdir(from)).map((name) => join(from, name)), to]);
  };
  return buildOnce({
    what: "the lab's releases",
    kind: "releases",
    inputs: all,
    log,
    build: async (draft) => {
      await link(own, draft);
      for (const [version, folder] of Object.entries(all)) await link(folder, join(draft, "releases", version));
    },
  });
}
