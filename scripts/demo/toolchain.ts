import { userTerraform } from "../../src/adapters/toolchain/user-toolchain.ts";
import type { TerraformBinary } from "../../src/terraform/binary.ts";
import { pinnedVersion } from "../../src/terraform/google-provider.ts";
import { ensureDefaultProvider } from "../ensure-default-provider.ts";
import { ensureGoogleProvider, GOOGLE_PROVIDER_VERSION, type ProviderEnvironment } from "../ensure-google-provider.ts";
import { defaultProvider, either, go, requireAll, terraform } from "../prerequisites.ts";

/** The programs that the demo runs. */
export interface Toolchain {
  readonly terraform: TerraformBinary;
  readonly providerVersion: string;
  /** Where the provider comes from, for people. */
  readonly origin: string;
  readonly environment: ProviderEnvironment;
}

/** Installs Terraform and the default provider. As a last resort, builds an older provider with Go. */
export async function demoToolchain(log: (line: string) => void): Promise<Toolchain> {
  await requireAll([terraform, either(defaultProvider, go)], log);
  const binary = await userTerraform(process.env, log, true);
  const provider = await ensureDefaultProvider(log);
  if (provider !== undefined) return { terraform: binary, providerVersion: pinnedVersion, ...provider };
  const { environment } = await ensureGoogleProvider({ log });
  return { terraform: binary, providerVersion: GOOGLE_PROVIDER_VERSION, origin: "its Go module", environment };
}
