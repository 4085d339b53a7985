import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type CondaProgram, cachedFromConda, installFromConda } from "../src/adapters/toolchain/conda-forge.ts";
import { cacheFolder, condaDefaultProvider, condaMirror } from "../src/adapters/toolchain/user-toolchain.ts";
import { hashesVariable } from "../src/terraform/google-provider.ts";
import { mirrorConfig, type ProviderEnvironment } from "./ensure-google-provider.ts";

export interface ProviderSource {
  readonly origin: "the registry" | "conda-forge";
  /** For Terraform when it is run directly. Quorate's command line needs no variable. */
  readonly environment: ProviderEnvironment;
}

type Log = (line: string) => void;

const registryProbe = "https://registry.terraform.io/.well-known/terraform.json";

/** Returns the source of the default google provider, or undefined if neither the registry nor conda-forge is available. */
export async function ensureDefaultProvider(log: Log): Promise<ProviderSource | undefined> {
  const isCached = cachedFromConda(condaDefaultProvider, condaOptions(log)) !== undefined;
  if (!isCached && (await isRegistryReachable())) return { origin: "the registry", environment: {} };
  const environment = await ensureCondaProvider(condaDefaultProvider, log);
  return environment && { origin: "conda-forge", environment };
}

/** Installs a provider from conda-forge, and returns the variables that make Terraform and Quorate use it. */
export async function ensureCondaProvider(provider: CondaProgram, log: Log): Promise<ProviderEnvironment | undefined> {
  const folder = await ensureFromConda(provider, log);
  if (folder === undefined) return undefined;
  const { directory, hash } = condaMirror(provider, folder);
  const config = join(folder, "terraform.rc");
  await writeFile(config, mirrorConfig(directory), { flag: "wx" }).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== "EEXIST") throw error;
  });
  return { TF_CLI_CONFIG_FILE: config, [hashesVariable]: hash };
}

/** Returns the folder with a program from conda-forge, or undefined without micromamba. Throws InstallError. */
export async function ensureFromConda(program: CondaProgram, log: Log): Promise<string | undefined> {
  return cachedFromConda(program, condaOptions(log)) ?? installFromConda(program, condaOptions(log));
}

function condaOptions(log: Log): Parameters<typeof installFromConda>[1] {
  return { env: process.env, cache: cacheFolder(process.env), log };
}

async function isRegistryReachable(): Promise<boolean> {
  return fetch(registryProbe, { signal: AbortSignal.timeout(5000) }).then(
    ({ ok }) => ok,
    () => false,
  );
}
