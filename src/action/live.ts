import { join } from "node:path";
import { ClusterAccess } from "../adapters/cluster-access.ts";
import { TerraformRuns } from "../adapters/terraform-runs.ts";
import { provideTerraform } from "../adapters/toolchain/provide-terraform.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { isUserError } from "../cluster/user-error.ts";
import { attemptHasEnded } from "../github/workflow/attempt.ts";
import type { ChangeRequest } from "../plan/request.ts";
import type { WorkflowAttempt } from "../workflow/lock/lock-record.ts";
import type { Storage } from "../workflow/ports.ts";
import type { Verified } from "../workflow/verify.ts";
import { log } from "./annotate.ts";
import { terraformDirectories, workDirectory } from "./directories.ts";
import { InputError } from "./input-error.ts";
import type { Trouble } from "./planned.ts";
import type { Run } from "./run.ts";

/**
 * Access to clusters whose state is in a bucket. A state on the runner's disk would be gone with the job, and be wherever
 * the path of a cluster file says.
 */
class BucketAccess extends ClusterAccess {
  override storage(spec: ClusterSpec): Storage {
    if (spec.terraform.backend.kind === "gcs") return super.storage(spec);
    throw new InputError(
      `The state of ${spec.name} is on a local disk, which other jobs cannot read`,
      "Set spec.terraform.backend to a bucket: { kind: gcs, bucket: … }",
    );
  }
}

/** The clusters as they are, seen with the credentials of this job. */
export class Live {
  readonly #env: NodeJS.ProcessEnv;
  readonly #run: Pick<Run, "github" | "inputs" | "kill">;
  readonly #access: ClusterAccess;
  #runs: Promise<TerraformRuns> | undefined;

  constructor(env: NodeJS.ProcessEnv, run: Pick<Run, "github" | "inputs" | "kill">) {
    this.#env = env;
    this.#run = run;
    this.#access = new BucketAccess(env, env["GITHUB_WORKSPACE"] || process.cwd());
  }

  storage(spec: ClusterSpec): Storage {
    return this.#access.storage(spec);
  }

  /** Runs of Terraform or OpenTofu, which is looked for and installed once. */
  runs(): Promise<TerraformRuns> {
    this.#runs ??= this.#provide();
    return this.#runs;
  }

  /** A verified plan. An error that is meant for users is returned, not thrown. */
  async verify(
    spec: ClusterSpec,
    signal: AbortSignal,
    request?: ChangeRequest,
  ): Promise<Verified | { readonly trouble: Trouble }> {
    try {
      return await (await this.runs()).verify({ spec, request, signal });
    } catch (error) {
      return { trouble: troubleOf(error) };
    }
  }

  async #provide(): Promise<TerraformRuns> {
    const { github, inputs, kill } = this.#run;
    const binary = await provideTerraform(this.#env, {
      ...terraformDirectories(this.#env),
      wanted: inputs.terraform,
      log,
    });
    const folder = workDirectory(this.#env);
    const directories = { verify: join(folder, "plan"), apply: folder };
    const hasEnded = (workflow: WorkflowAttempt) => attemptHasEnded(github, workflow);
    return new TerraformRuns({ access: this.#access, binary, directories, kill, hasEnded });
  }
}

/** An error that was thrown on purpose, for people. Throws every other one again. */
export function troubleOf(error: unknown): Trouble & { readonly code?: string } {
  if (!isUserError(error)) throw error;
  const { message, remedy, details = [], code } = error;
  return {
    message: message.replace(/\.$/, ""),
    remedy: remedy.replace(/\.$/, ""),
    details,
    ...(code === undefined ? {} : { code }),
  };
}
