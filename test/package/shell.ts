import { execFile } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, symlinkSync } from "node:fs";
import { delimiter, join } from "node:path";
import type { Ended } from "../cli/repository.ts";

/** A program that hangs is killed, so that Jest can end after its test has failed. */
const limits = { timeout: 900_000, killSignal: "SIGKILL", maxBuffer: 2 ** 26 } as const;

/** A user's shell in an empty folder. Its PATH has only the programs that a test puts there. */
export class Shell {
  readonly folder: string;
  /** The only folder on the PATH at first. Its parent serves as npm's global prefix. */
  readonly bin: string;
  readonly env: NodeJS.ProcessEnv;
  /** The ID of the user and group that run programs; by default the tests' own. */
  user: number | undefined;

  /** `programs` maps each name on the PATH to its file. */
  constructor(parent: string, programs: Readonly<Record<string, string>>, env = machineEnvironment()) {
    const root = mkdtempSync(join(parent, "shell-"));
    this.folder = join(root, "work");
    this.bin = join(root, "prefix", "bin");
    for (const folder of [this.folder, this.bin]) mkdirSync(folder, { recursive: true });
    for (const [name, file] of Object.entries(programs)) symlinkSync(file, join(this.bin, name));
    this.env = { ...env, PATH: this.bin };
  }

  /** Runs a program to its end, whatever its exit code. */
  run(program: string, ...args: string[]): Promise<Ended> {
    const options = { cwd: this.folder, env: this.env, uid: this.user, gid: this.user, ...limits };
    return new Promise((resolve, reject) => {
      const child = execFile(program, args, options, (error, stdout, stderr) => {
        const code = error === null ? 0 : error.code;
        if (typeof code === "number") resolve({ code, stdout, stderr });
        else if (error?.killed) reject(new Error(`${program} ${args.join(" ")} was killed after:\n${stdout}${stderr}`));
        else reject(error);
      });
      child.stdin?.end();
    });
  }

  /** Runs a program and returns its standard output. Throws, with all its output, if it exits with another code. */
  async output(expected: number, program: string, ...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await this.run(program, ...args);
    if (code !== expected) throw new Error(`${program} ${args.join(" ")} exits with ${code}:\n${stdout}${stderr}`);
    return stdout;
  }
}

/** Returns the files of those programs that are on the tests' own PATH, by name. */
export function programsOnPath(...names: string[]): Record<string, string> {
  const folders = (process.env["PATH"] ?? "").split(delimiter);
  return Object.fromEntries(
    names.flatMap((name) => {
      const file = folders.map((folder) => join(folder, name)).find((each) => existsSync(each));
      return file === undefined ? [] : [[name, file]];
    }),
  );
}

/** Keeps the machine's caches, proxies and certificates. Drops all that would configure Quorate, Terraform, Git or npm. */
function machineEnvironment(): NodeJS.ProcessEnv {
  const dropped = /^(QUORATE_|TF_|GOOGLE_|STORAGE_|GITHUB_|GIT_|npm_|NODE_OPTIONS$|FORCE_COLOR$)/;
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !dropped.test(name)));
}
