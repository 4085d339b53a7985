import { join } from "node:path";
import { ensureFromConda } from "../../scripts/ensure-default-provider.ts";
import { findTerraform } from "../../src/terraform/binary.ts";

const condaOpenTofu = {
  name: "opentofu",
  version: "1.11.5",
  build: "ha770c72_0",
  path: "bin/tofu",
  sha256: "3134ad6622c0075c5b2a85f1a329b55c843a21c7f7686b5f05aec829e8cf741a",
};

/** Returns the path of OpenTofu, from the PATH or else from conda-forge; undefined if neither has it. */
export async function ensureOpenTofu(): Promise<string | undefined> {
  const found = await findTerraform({ ...process.env, QUORATE_TERRAFORM: "tofu" }).catch(() => undefined);
  if (found !== undefined) return found.path;
  const folder = await ensureFromConda(condaOpenTofu, (line) => process.stderr.write(`${line}\n`));
  return folder && join(folder, condaOpenTofu.path);
}
