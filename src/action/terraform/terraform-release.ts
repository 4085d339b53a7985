import { pinned, type Release } from "../../adapters/toolchain/install-terraform.ts";
import { InputError } from "../input-error.ts";

/** Reads the inputs `terraform-version` and `terraform-sha256`; undefined where neither is set. Throws an InputError. */
export function wantedRelease(version: string, sums: readonly string[]): Release | undefined {
  if (version === "") {
    if (sums.length === 0) return undefined;
    throw new InputError(
      "The input terraform-sha256 is set, but terraform-version is not",
      "Set terraform-version to the version that these checksums belong to",
    );
  }
  if (!/^\d+\.\d+\.\d+(-[0-9a-z]+)?$/.test(version)) {
    throw new InputError(
      `Invalid value ${JSON.stringify(version)} for the input terraform-version`,
      `Set it to an exact version, such as ${pinned.version}`,
    );
  }
  const wrong = sums.find((sum) => !/^[0-9a-f]{64}$/.test(sum));
  if (wrong !== undefined) {
    throw new InputError(
      `The input terraform-sha256 has the invalid checksum ${JSON.stringify(wrong)}`,
      "Copy the checksums from the release's SHA256SUMS: 64 hexadecimal digits each, one per line",
    );
  }
  if (sums.length > 0) return { version, sums };
  if (version === pinned.version) return pinned;
  throw new InputError(
    `Quorate has no checksums for Terraform ${version}`,
    `Copy those for your runners from https://releases.hashicorp.com/terraform/${version}/terraform_${version}_SHA256SUMS to the input terraform-sha256, one per line`,
  );
}
