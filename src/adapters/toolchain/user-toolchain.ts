import { homedir } from "node:os";
import { basename, join } from "node:path";
import type { TerraformBinary } from "../../terraform/binary.ts";
import { localCloudUrl } from "../../terraform/environment.ts";
import { hashesVariable, pinnedVersion, providerAddresses, unpackedHash } from "../../terraform/google-provider.ts";
import type { ProviderFallback, ProviderMirror } from "../../terraform/terraform.ts";
import { type CondaOptions, type CondaProgram, cachedFromConda, installFromConda } from "./conda-forge.ts";
import { InstallError } from "./install-error.ts";
import { provideTerraform } from "./provide-terraform.ts";

const condaTerraform: CondaProgram = {
  name: "terraform",
  version: "1.11.2",
  build: "h76a2195_0",
  path: "bin/terraform",
  sha256: "325af762455820d74573e1b4f11ff29aff18c9698491eb0573baa87f490ced85",
};

/** Describes a build of the google provider at conda-forge. Its folder `plugins` is a mirror for both engines. */
export function condaProvider(version: string, build: string, sha256: string): CondaProgram {
  const pathAt = (address: string): string =>
    `plugins/${address}/${version}/linux_amd64/terraform-provider-google_v${version}`;
  const [path, alias] = [pathAt(providerAddresses.terraform), pathAt(providerAddresses.tofu)];
  return { name: "terraform-provider-google", version, build, path, alias, sha256 };
}

/** The default provider, as conda-forge builds it. */
export const condaDefaultProvider = condaProvider(
  pinnedVersion,
  "h520bb56_0",
  "9ac2f1e22e4d5cf112cd2179dd7d2fe92ac073593f966a061aa19262a16ca58a",
);

/** Returns the folder in the user's cache where Quorate keeps the programs that it installs. */
export function cacheFolder(env: NodeJS.ProcessEnv): string {
  return join(env["XDG_CACHE_HOME"] || join(env["HOME"] || homedir(), ".cache"), "quorate");
}

/**
 * Returns the command line's Terraform or OpenTofu, installing the pinned Terraform into the user's cache if there is
 * none. If HashiCorp cannot be reached, a local cloud gets conda-forge's build; Google credentials never do, because
 * it is not the vendor's. Throws TerraformError and InstallError.
 */
export function userTerraform(
  env: NodeJS.ProcessEnv,
  log: (line: string) => void,
  isLocal: boolean = localCloudUrl(env) !== undefined,
): Promise<TerraformBinary> {
  const conda: CondaOptions = { env, cache: cacheFolder(env), log };
  const folder = join(conda.cache, "terraform");
  const withConda = async (install: () => Promise<string>): Promise<string> => {
    const cached = cachedFromConda(condaTerraform, conda);
    if (cached !== undefined) return join(cached, condaTerraform.path);
    return install().catch(async (error: unknown) => {
      const isUnreachable = error instanceof InstallError && error.code === "download-failed";
      const installed = isUnreachable ? await installFromConda(condaTerraform, conda) : undefined;
      if (installed === undefined) throw error;
      return join(installed, condaTerraform.path);
    });
  };
  const withFallback = isLocal && !env["QUORATE_TERRAFORM_MIRROR"] ? withConda : undefined;
  return provideTerraform(env, { archives: folder, programs: folder, log, withFallback });
}

/**
 * Returns conda-forge as the source of the default provider for a local cloud whose user cannot reach the registry.
 * Returns undefined for any other cloud, and if the user names the provider's hashes.
 */
export function providerFallback(env: NodeJS.ProcessEnv, log: (line: string) => void): ProviderFallback | undefined {
  if (localCloudUrl(env) === undefined || env[hashesVariable]) return undefined;
  const conda: CondaOptions = { env, cache: cacheFolder(env), log };
  const mirror = (folder: string | undefined): ProviderMirror | undefined =>
    folder === undefined ? undefined : condaMirror(condaDefaultProvider, folder);
  return {
    version: pinnedVersion,
    cached: () => mirror(cachedFromConda(condaDefaultProvider, conda)),
    install: async () => mirror(await installFromConda(condaDefaultProvider, conda)),
  };
}

/** Returns the mirror inside the folder of a provider from conda-forge. */
export function condaMirror({ path, sha256 }: CondaProgram, folder: string): ProviderMirror {
  return { directory: join(folder, "plugins"), hash: unpackedHash(basename(path), sha256) };
}
