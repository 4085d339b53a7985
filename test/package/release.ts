import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import packageJson from "../../package.json" with { type: "json" };
import { runtime } from "./runtimes.ts";
import { programsOnPath, Shell } from "./shell.ts";

/** What a release of the working tree would be: a copy of its files with fresh bundles, outside the checkout. */
export class Release {
  readonly root: string = realpathSync(mkdtempSync(join(tmpdir(), "quorate-package-")));
  readonly sources: string = join(this.root, "sources");

  build(): void {
    const files = run(".", "git", "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0");
    for (const file of files.filter((each) => existsSync(each))) cpSync(file, join(this.sources, file));
    for (const script of ["scripts/build.ts", "scripts/build-constructs.ts"])
      run(".", process.execPath, script, "--out", join(this.sources, "dist"));
  }

  /** Runs `npm pack` and returns the archive's path. */
  pack(): string {
    run(this.sources, "npm", "pack", "--pack-destination", this.root);
    return join(this.root, `quorate-${packageJson.version}.tgz`);
  }

  /** Commits what .gitignore allows to a new repository, and returns its URL for npm. */
  commit(): string {
    const settings = ["user.name=A", "user.email=a@example.com", "commit.gpgSign=false"].flatMap((one) => ["-c", one]);
    for (const args of [["init"], ["add", "--all"], ["commit", "--quiet", "--message", "Release"]])
      run(this.sources, "git", ...settings, ...args);
    return `git+file://${this.sources}`;
  }

  /** Installs an archive or a Git URL, and returns a shell with `quorate` on its PATH and without Terraform. */
  async install(source: string, major: 20 | 24, scope: "local" | "global"): Promise<Shell> {
    const { node, npm } = await runtime(major);
    const shell = new Shell(this.root, { node, ...programsOnPath("git", "sh", "micromamba") });
    const place = scope === "global" ? ["--global", "--prefix", dirname(shell.bin)] : ["--prefix", shell.folder];
    // Offline and with an empty cache, the installation fails if it needs any other package.
    const offline = ["--offline", "--cache", join(shell.bin, "..", "npm-cache")];
    // Git's own scripts need the usual tools, so npm runs with the machine's PATH.
    shell.env["PATH"] = [shell.bin, process.env["PATH"]].join(delimiter);
    await shell.output(0, "node", npm, "install", ...place, ...offline, source);
    shell.env["PATH"] = [shell.bin, join(shell.folder, "node_modules", ".bin")].join(delimiter);
    return shell;
  }

  remove(): void {
    rmSync(this.root, { recursive: true, force: true });
  }
}

function run(cwd: string, program: string, ...args: string[]): string {
  return execFileSync(program, args, { cwd, encoding: "utf8", stdio: "pipe", env: process.env });
}
