import { execFileSync } from "node:child_process";
import { chmodSync, chownSync, copyFileSync, cpSync, mkdirSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { afterAll, expect, test } from "@jest/globals";
import { ensureDefaultProvider } from "../../scripts/ensure-default-provider.ts";
import { cachedFromConda } from "../../src/adapters/toolchain/conda-forge.ts";
import { cacheFolder, condaDefaultProvider } from "../../src/adapters/toolchain/user-toolchain.ts";
import { ensureOpenTofu } from "../kit/opentofu.ts";
import { patience } from "../kit/run/workbench.ts";
import { expectClusterLife } from "./cluster-life.ts";
import { Release } from "./release.ts";
import { programsOnPath, Shell } from "./shell.ts";

/** Not in /etc/passwd, like the user of `docker run --user`. Docker gives such a user the home `/`. */
const unknownUser = 54321;
const tofu = await ensureOpenTofu();
const release = new Release();
afterAll(() => release.remove());

(tofu === undefined ? test.skip : test)(
  "the container's contents, with OpenTofu alone, create and delete the README's cluster",
  async () => {
    release.build();
    const opt = join(release.root, "opt");
    mkdirSync(opt);
    execFileSync("tar", ["-xzf", release.pack(), "-C", opt]);
    const [, linked = ""] =
      /ln -s \/opt\/(\S+) \/usr\/local\/bin\/quorate/.exec(readFileSync("Dockerfile", "utf8")) ?? [];
    // Copies, because another user may not be able to read the checkout or the cache.
    copyFileSync(process.execPath, join(opt, "node"));
    copyFileSync(String(tofu), join(opt, "tofu"));
    const programs = { quorate: join(opt, linked), node: join(opt, "node"), tofu: join(opt, "tofu") };
    const env = { HOME: "/", ...(await registryStandIn(join(opt, "cache"))) };
    const shell = new Shell(release.root, { ...programs, ...programsOnPath("git") }, env);
    if (process.getuid?.() === 0) {
      for (const folder of [release.root, dirname(shell.folder)]) chmodSync(folder, 0o755);
      chownSync(shell.folder, unknownUser, unknownUser);
      shell.user = unknownUser;
    }

    await expectClusterLife(shell);

    const lock = ["-r", "-h", "--include=.terraform.lock.hcl", "^provider", shell.folder];
    expect(execFileSync("grep", lock, { encoding: "utf8" })).toContain("registry.opentofu.org/hashicorp/google");
  },
  patience,
);

/** Where the registry cannot be reached, copies conda-forge's provider to a cache, and returns the variable that names it. */
async function registryStandIn(cache: string): Promise<NodeJS.ProcessEnv> {
  await ensureDefaultProvider(console.log);
  const own = cacheFolder(process.env);
  const folder = cachedFromConda(condaDefaultProvider, { env: process.env, cache: own, log: console.log });
  if (folder === undefined) return {};
  cpSync(folder, join(cache, relative(dirname(own), folder)), { recursive: true });
  return { XDG_CACHE_HOME: cache };
}
