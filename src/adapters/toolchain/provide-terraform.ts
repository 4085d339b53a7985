import { existsSync } from "node:fs";
import { findTerraform, type TerraformBinary } from "../../terraform/binary.ts";
import { TerraformError } from "../../terraform/terraform-error.ts";
import { type InstallOptions, installedPath, installTerraform, pinned, type Release } from "./install-terraform.ts";

export interface ProvideOptions extends InstallOptions {
  /** The release that must be used. Without it, any supported one will do. */
  readonly wanted?: Release | undefined;
  /** Wraps the installation from HashiCorp, to try another source. Returns the program's path. */
  readonly withFallback?: ((install: () => Promise<string>) => Promise<string>) | undefined;
}

/**
 * Returns Terraform or OpenTofu for this run. The program that QUORATE_TERRAFORM names comes first. Otherwise a wanted
 * release is found or installed; if none is wanted, the program on the PATH is used, or else the pinned release.
 * Throws TerraformError and InstallError.
 */
export async function provideTerraform(env: NodeJS.ProcessEnv, options: ProvideOptions): Promise<TerraformBinary> {
  const { wanted, withFallback = (install) => install() } = options;
  const isNamed = Boolean(env["QUORATE_TERRAFORM"]);
  const found = await findTerraform(env).catch((error: unknown) => {
    const isOtherVersion = wanted !== undefined && !isNamed && error instanceof TerraformError;
    if (!isInstallable(error, env) && !isOtherVersion) throw error;
    return undefined;
  });
  const isRight = wanted === undefined || (found?.product === "terraform" && found.version === wanted.version);
  if (found !== undefined && (isNamed || isRight)) return found;
  const release = wanted ?? pinned;
  const installed = installedPath(release, options);
  const path = existsSync(installed) ? installed : await withFallback(() => installTerraform(env, release, options));
  return findTerraform({ ...env, QUORATE_TERRAFORM: path });
}

/** True if `findTerraform` has failed only because no program is on the PATH, so that Quorate may install one. */
export function isInstallable(error: unknown, env: NodeJS.ProcessEnv): boolean {
  return !env["QUORATE_TERRAFORM"] && error instanceof TerraformError && error.code === "missing-binary";
}
