/**
 * Installs every google provider that Quorate has checksums for, from Terraform's and from OpenTofu's registry, and fails if a
 * registry serves anything else. Needs both programs and both registries; CI runs it.
 */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findTerraform } from "../src/terraform/binary.ts";
import { providerHashes } from "../src/terraform/provider-hashes.ts";
import { Terraform } from "../src/terraform/terraform.ts";

for (const [version, hashes] of Object.entries(providerHashes)) {
  for (const product of Object.keys(hashes)) {
    const directory = await mkdtemp(join(tmpdir(), "quorate-provider-"));
    try {
      const configuration = { terraform: { required_providers: { google: { source: "hashicorp/google", version } } } };
      await writeFile(join(directory, "main.tf.json"), JSON.stringify(configuration));
      const binary = await findTerraform({ ...process.env, QUORATE_TERRAFORM: product });
      await new Terraform({ binary, directory }).init({ googleProviderVersion: version });
      console.log(`hashicorp/google ${version} for ${product} is what the sources expect`);
    } finally {
      await rm(directory, { recursive: true, force: true });
    }
  }
}
