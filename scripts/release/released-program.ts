import { join } from "node:path";
import { ensureGoogleProvider } from "../../test/kit/google-provider.ts";
import { providerEnvironment } from "../../test/kit/provider-environment.ts";
import { type Ended, Run } from "../../test/kit/run/run.ts";

const timeoutMs = 1_800_000;

/** The command line of a release, run from its source in a folder with its own local cloud. */
export class ReleasedProgram {
  readonly source: string;
  readonly folder: string;
  readonly environment: NodeJS.ProcessEnv;

  private constructor(source: string, folder: string, environment: NodeJS.ProcessEnv) {
    this.source = source;
    this.folder = folder;
    this.environment = environment;
  }

  /** Starts the release's local cloud in `folder`. The caller stops it with `local stop`. */
  static async start(source: string, folder: string): Promise<ReleasedProgram> {
    const provider = providerEnvironment(await ensureGoogleProvider({ log: console.error }), "of clusters");
    const program = new ReleasedProgram(source, folder, { ...provider, PATH: process.env["PATH"], HOME: folder });
    const { stdout } = await program.expect(0, ["local", "start"]);
    for (const [, name = "", value] of stdout.matchAll(/^export (\w+)=(.*)$/gm)) program.environment[name] = value;
    return program;
  }

  run(args: readonly string[]): Promise<Ended> {
    const options = { cwd: this.folder, env: this.environment, timeoutMs };
    return new Run(process.execPath, [join(this.source, "src/cli.ts"), ...args], options).ended;
  }

  /** Runs a command, and throws unless it ends with `code`. */
  async expect(code: number, args: readonly string[]): Promise<Ended> {
    const ended = await this.run(args);
    if (ended.code !== code) throw new Error(`${args.join(" ")} ended with ${ended.code}:\n${ended.stderr}`);
    return ended;
  }
}
