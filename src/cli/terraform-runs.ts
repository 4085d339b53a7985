import { join } from "node:path";
import { ClusterAccess } from "../adapters/cluster-access.ts";
import { quorateFolder } from "../adapters/quorate-folder.ts";
import { TerraformRuns } from "../adapters/terraform-runs.ts";
import { providerFallback, userTerraform } from "../adapters/toolchain/user-toolchain.ts";
import type { TerraformBinary } from "../terraform/binary.ts";
import type { Screen } from "./screen.ts";
import type { Stop } from "./stop.ts";

/** Returns Terraform or OpenTofu, and installs Terraform first if there is neither. */
export function cliTerraform(screen: Screen): Promise<TerraformBinary> {
  return userTerraform(process.env, (line) => screen.tell(`${line}\n`));
}

/** Runs of Terraform in the current folder's `.quorate`, with the credentials of this process. */
export function terraformRuns(binary: TerraformBinary, { atOnce }: Stop, screen: Screen): TerraformRuns {
  const [access, folder] = [new ClusterAccess(process.env, process.cwd()), quorateFolder(process.cwd())];
  const directories = { verify: join(folder, "verify"), apply: join(folder, "work") };
  const fallback = providerFallback(process.env, (line) => screen.tell(`${line}\n`));
  return new TerraformRuns({ access, binary, directories, kill: atOnce, providerFallback: fallback });
}
