import { createHash } from "node:crypto";
import { mkdir, readFile, rename, symlink, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { hashesVariable, unpackedHash } from "../src/terraform/google-provider.ts";
import { buildOnce } from "./go/build-once.ts";
import { goBuild } from "./go/go-build.ts";
import { findGo, requiredGoVersion } from "./go/go-toolchain.ts";

/** The release that the Go module in `google-provider/go.mod` is. */
export const GOOGLE_PROVIDER_VERSION = "5.39.0";

const PACKAGE = "github.com/hashicorp/terraform-provider-google";
/** What is built, by the name of its folder. */
const packages = { whole: PACKAGE, lean: "./lean" } as const;
const MODULE_DIRECTORY = join(import.meta.dirname, "google-provider");

/** What has to be set so that Terraform finds the provider and Quorate lets it run. */
export type ProviderEnvironment = Readonly<Record<string, string>>;

/** A provider that was built here. */
export interface BuiltProvider {
  /** Names a CLI configuration file with the filesystem mirror `directory`, and the hash of the program in it. */
  readonly environment: ProviderEnvironment;
  readonly directory: string;
  readonly program: string;
}

/**
 * The provider for suites that start Terraform thousands of times. `lean` has only the resource types that the variable
 * GOOGLE_PROVIDER_RESOURCE_TYPES lists, divided by commas, and takes Terraform a fraction of the time.
 */
export type GoogleProviderSource = BuiltProvider & { readonly lean: BuiltProvider };

/**
 * Builds hashicorp/google 5.39.0 once from its Go module into the user's cache. The first build takes minutes and needs
 * Go; afterwards this returns at once. Processes that ask at the same time share one build. Throws BuildError.
 */
export async function ensureGoogleProvider(options: { log(line: string): void }): Promise<GoogleProviderSource> {
  const goMod = await readFile(join(MODULE_DIRECTORY, "go.mod"), "utf8");
  const goSum = await readFile(join(MODULE_DIRECTORY, "go.sum"), "utf8");
  const what = `the google provider ${GOOGLE_PROVIDER_VERSION}`;
  const go = await findGo(requiredGoVersion(goMod), what);
  const leanMain = await readFile(join(MODULE_DIRECTORY, packages.lean, "main.go"), "utf8");
  const version = `-X ${PACKAGE}/version.ProviderVersion=${GOOGLE_PROVIDER_VERSION}`;
  const flags = ["-trimpath", "-ldflags", `-s -w ${version}`];
  const home = await buildOnce({
    what,
    kind: "google-provider",
    inputs: [goMod, goSum, leanMain, flags, go],
    log: options.log,
    build: async (draft, home) => {
      options.log(`building ${what} with ${go.version}: once, some minutes`);
      for (const [name, built] of Object.entries(packages)) {
        await fillMirror(join(draft, name, "mirror"), go.platform, (output) =>
          goBuild({ what, moduleDirectory: MODULE_DIRECTORY, packages: [built], output, flags, log: options.log }),
        );
        await writeFile(join(draft, name, "terraform.rc"), mirrorConfig(join(home, name, "mirror")));
      }
    },
  });
  const builtAs = async (name: keyof typeof packages): Promise<BuiltProvider> => {
    const directory = join(home, name, "mirror");
    const program = programIn(join(directory, "registry.terraform.io"), go.platform);
    const environment = {
      TF_CLI_CONFIG_FILE: join(home, name, "terraform.rc"),
      [hashesVariable]: await hashOf(program, join(home, name, "hash")),
    };
    return { environment, directory, program };
  };
  return { ...(await builtAs("whole")), lean: await builtAs("lean") };
}

/** The hash that Terraform's lock files have of a folder with one program (Go's `dirhash`, version 1); counted once. */
async function hashOf(program: string, kept: string): Promise<string> {
  const known = await readFile(kept, "utf8").catch(() => "");
  if (known !== "") return known;
  const sum = createHash("sha256").update(await readFile(program));
  const hash = unpackedHash(basename(program), sum.digest("hex"));
  await writeFile(`${kept}.${process.pid}`, hash);
  await rename(`${kept}.${process.pid}`, kept);
  return hash;
}

/** Lays the mirror out as Terraform searches it, for OpenTofu's name of the registry too. */
async function fillMirror(mirror: string, platform: string, build: (output: string) => Promise<void>): Promise<void> {
  const program = programIn(join(mirror, "registry.terraform.io"), platform);
  const tofu = dirname(dirname(programIn(join(mirror, "registry.opentofu.org"), platform)));
  await mkdir(dirname(program), { recursive: true });
  await mkdir(tofu, { recursive: true });
  await build(program);
  await symlink(
    join("../../../../registry.terraform.io/hashicorp/google", GOOGLE_PROVIDER_VERSION, platform),
    join(tofu, platform),
  );
}

/** Where Terraform searches a registry's part of a mirror. */
function programIn(registry: string, platform: string): string {
  const release = join(registry, "hashicorp", "google", GOOGLE_PROVIDER_VERSION, platform);
  return join(release, `terraform-provider-google_v${GOOGLE_PROVIDER_VERSION}`);
}

/** Returns a CLI configuration that takes the google provider from this mirror. */
export function mirrorConfig(mirror: string): string {
  const google = '["registry.terraform.io/hashicorp/google", "registry.opentofu.org/hashicorp/google"]';
  return `provider_installation {
  filesystem_mirror {
    path    = ${JSON.stringify(mirror)}
    include = ${google}
  }
  direct {
    exclude = ${google}
  }
}
`;
}
