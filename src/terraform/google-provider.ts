import { createHash } from "node:crypto";
import type { TerraformBinary } from "./binary.ts";
import { providerHashes } from "./provider-hashes.ts";
import { TerraformError } from "./terraform-error.ts";

/** The release of the google provider that cluster files have unless they name another. */
export const pinnedVersion = "7.33.0";

/** Names hashes of the provider in the environment, divided by white space, as a lock file has them. */
export const hashesVariable = "QUORATE_GOOGLE_PROVIDER_HASHES";

/** Where each program's registry has the provider. States name it so, too. */
export const providerAddresses = {
  terraform: "registry.terraform.io/hashicorp/google",
  tofu: "registry.opentofu.org/hashicorp/google",
} as const satisfies Record<TerraformBinary["product"], string>;

/**
 * The dependency lock file (`.terraform.lock.hcl`) that lets Terraform or OpenTofu run one google provider and no other.
 * Its hashes are those that the environment names, which is the operator's and never a cluster file's; without any, the
 * pinned ones. Throws TerraformError (`unpinned-provider`) for a version or a registry that there are no hashes of, and for
 * a hash that is none.
 */
export function providerLock(product: TerraformBinary["product"], version: string, env: NodeJS.ProcessEnv): string {
  const [named, known] = [namedHashes(env), providerHashes[version]?.[product]];
  const hashes = named === undefined || (known !== undefined && isOtherRelease(named, known)) ? known : named;
  if (hashes === undefined) throw unpinned(product, version);
  return `provider "${providerAddresses[product]}" {
  version     = "${version}"
  constraints = "${version}"
  hashes = [
${hashes.map((hash) => `    "${hash}",\n`).join("")}  ]
}
`;
}

/** Whether a lock file knows an unpacked provider; with hashes of archives alone, `terraform init` has to add that. */
export function knowsUnpacked(lock: string): boolean {
  return lock.includes('"h1:');
}

/** Returns the `h1:` hash of a provider's folder that holds one program (Go's `dirhash`, version 1). */
export function unpackedHash(programName: string, programSha256: string): string {
  return `h1:${createHash("sha256").update(`${programSha256}  ${programName}\n`).digest("base64")}`;
}

/**
 * True if the named hashes are those of another known release. A workflow that names the hashes of an earlier default
 * provider must go on working when the default changes.
 */
function isOtherRelease(named: readonly string[], known: readonly string[]): boolean {
  const all = Object.values(providerHashes).flatMap(({ terraform, tofu }) => [...terraform, ...tofu]);
  return named.some((hash) => all.includes(hash) && !known.includes(hash));
}

function namedHashes(env: NodeJS.ProcessEnv): readonly string[] | undefined {
  const words = (env[hashesVariable] ?? "").split(/\s+/).filter((word) => word !== "");
  const odd = words.find((word) => !/^(zh:[0-9a-f]{64}|h1:[A-Za-z0-9+/]{43}=)$/.test(word));
  if (odd !== undefined) {
    throw new TerraformError(
      "unpinned-provider",
      `${hashesVariable} has ${JSON.stringify(odd)}, which is not the hash of a provider.`,
      "Copy the hashes from a .terraform.lock.hcl: `zh:` and 64 hexadecimal digits, or `h1:` and 44 characters.",
    );
  }
  return words.length === 0 ? undefined : words;
}

function unpinned(product: TerraformBinary["product"], version: string): TerraformError {
  const name = product === "tofu" ? "OpenTofu" : "Terraform";
  return new TerraformError(
    "unpinned-provider",
    `Quorate has no checksums for version ${version} of the google provider in ${name}'s registry, so it does not run it.`,
    `Set googleProviderVersion to one of ${Object.keys(providerHashes).join(", ")}. Or run \`${product} providers lock\` in a folder whose configuration requires hashicorp/google ${version}, and set ${hashesVariable} to the hashes in its .terraform.lock.hcl.`,
  );
}
