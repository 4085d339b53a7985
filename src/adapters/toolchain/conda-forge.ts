import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { copyFile, link, mkdir, mkdtemp, readFile, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { InstallError } from "./install-error.ts";

/** A statically linked program in a conda-forge package for Linux on x64. */
export interface CondaProgram {
  readonly name: string;
  readonly version: string;
  readonly build: string;
  /** The program's path inside the package. */
  readonly path: string;
  /** SHA-256 of the program, in lower-case hex. */
  readonly sha256: string;
  /** Another path at which the program is needed. */
  readonly alias?: string;
}

export interface CondaOptions {
  readonly env: NodeJS.ProcessEnv;
  /** Quorate's cache folder. */
  readonly cache: string;
  log(line: string): void;
}

const installTimeoutMs = 600_000;

/** Returns the folder that holds the package's program at its `path`, if it is installed. */
export function cachedFromConda(program: CondaProgram, { cache }: CondaOptions): string | undefined {
  const folder = folderOf(program, cache);
  return existsSync(join(folder, program.path)) ? folder : undefined;
}

/**
 * Installs a program with micromamba, checks its sum, and returns the folder that holds it at its `path`. Returns
 * undefined without micromamba, and on other platforms. Throws InstallError.
 */
export async function installFromConda(program: CondaProgram, options: CondaOptions): Promise<string | undefined> {
  const { env, cache, log } = options;
  if (process.platform !== "linux" || process.arch !== "x64" || !(await hasMicromamba(env))) return undefined;
  const { name, version, build, path, sha256, alias } = program;
  log(`Installing ${name} ${version} from conda-forge, for the local cloud only`);
  const folder = folderOf(program, cache);
  await mkdir(dirname(join(folder, path)), { recursive: true });
  const scratch = await mkdtemp(`${folder}.`);
  try {
    const prefix = join(scratch, "prefix");
    const source = ["--no-deps", "--override-channels", "--channel", "conda-forge", `${name}=${version}=${build}`];
    await promisify(execFile)("micromamba", ["create", "--quiet", "--yes", "--prefix", prefix, ...source], {
      env: { ...env, MAMBA_ROOT_PREFIX: join(scratch, "root"), MAMBA_REGISTER_ENVS: "false" },
      timeout: installTimeoutMs,
    }).catch((error: unknown) => {
      throw new InstallError(
        "download-failed",
        `${name} ${version} cannot be installed from conda-forge: ${error instanceof Error ? error.message : String(error)}`,
        "Check that micromamba can reach conda-forge, then run the command again",
      );
    });
    const draft = join(scratch, "program");
    await copyFile(join(prefix, path), draft);
    const sum = createHash("sha256")
      .update(await readFile(draft))
      .digest("hex");
    if (sum !== sha256) {
      throw new InstallError(
        "wrong-checksum",
        `The SHA-256 of conda-forge's ${name} ${version} is ${sum}, and ${sha256} was expected. It was not run`,
        "Check which mirror of conda-forge micromamba uses",
      );
    }
    if (alias !== undefined) {
      await mkdir(dirname(join(folder, alias)), { recursive: true });
      await link(draft, join(scratch, "alias"));
      await rename(join(scratch, "alias"), join(folder, alias));
    }
    await rename(draft, join(folder, path));
    return folder;
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

function folderOf({ name, version, build }: CondaProgram, cache: string): string {
  return join(cache, "conda-forge", `${name}-${version}-${build}`);
}

async function hasMicromamba(env: NodeJS.ProcessEnv): Promise<boolean> {
  return promisify(execFile)("micromamba", ["--version"], { env }).then(
    () => true,
    () => false,
  );
}
