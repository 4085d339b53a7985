import { tmpdir } from "node:os";
import { providerIsolation } from "../../../src/terraform/environment.ts";
import { killTree } from "./process-tree.ts";
import { Run } from "./run.ts";

/** The provider lives as long as its lab, and Ginkgo allows the conformance tests four hours. */
const longestLifeMs = 5 * 3_600_000;
/** What the provider tells a person to set. */
const attachment = /TF_REATTACH_PROVIDERS='(.*)'/;

/** A google provider that serves all Terraform runs of a test, one after another. */
export class SharedProvider {
  readonly #program: string;
  readonly #environment: NodeJS.ProcessEnv;
  #run: Run | undefined;

  private constructor(program: string, environment: NodeJS.ProcessEnv) {
    this.#program = program;
    this.#environment = environment;
  }

  /** Starts it, and tells Terraform in this environment of it. */
  static async start(program: string, environment: NodeJS.ProcessEnv): Promise<SharedProvider> {
    const provider = new SharedProvider(program, environment);
    await provider.#serve();
    return provider;
  }

  /** Loses its power together with a run that uses it: what that has begun must not go on. Another one takes its place. */
  async dieWith(pids: readonly number[]): Promise<void> {
    await killTree(...pids, ...(this.#run?.livePids ?? []));
    await this.#serve();
  }

  async stop(): Promise<void> {
    await this.#run?.kill();
  }

  async #serve(): Promise<void> {
    const env = this.#environment;
    const run = new Run(this.#program, ["-debug"], {
      cwd: tmpdir(),
      env: { ...env, ...providerIsolation(env) },
      timeoutMs: longestLifeMs,
    });
    this.#run = run;
    env["TF_REATTACH_PROVIDERS"] = await run.until("it could be attached", () => attachment.exec(run.output)?.[1]);
  }
}
