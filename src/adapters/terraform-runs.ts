import { join } from "node:path";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { statePrefix } from "../constructs/synth.ts";
import type { Plan } from "../plan/plan.ts";
import type { TerraformBinary } from "../terraform/binary.ts";
import { type ProviderFallback, Terraform } from "../terraform/terraform.ts";
import { type ApplyOptions, apply } from "../workflow/apply.ts";
import type { Owner, Storage } from "../workflow/ports.ts";
import { type Verified, type VerifyOptions, verify } from "../workflow/verify.ts";
import type { ClusterAccess } from "./cluster-access.ts";
import { ownFolder } from "./own-folder.ts";
import { runVariable } from "./process-identity.ts";
import { newRun, systemClock } from "./system.ts";

export interface TerraformRunsOptions {
  readonly access: ClusterAccess;
  readonly binary: TerraformBinary;
  readonly providerFallback?: ProviderFallback | undefined;
  /** Where Terraform works, with a folder for each cluster below. */
  readonly directories: { readonly verify: string; readonly apply: string };
  /** Ends Terraform at once, wherever it is. */
  readonly kill: AbortSignal;
  /** Asks GitHub whether another run has ended. Absent outside GitHub Actions. */
  readonly hasEnded?: NonNullable<Owner["hasEnded"]>;
}

/** What is the same for every cluster. */
type Given = "storage" | "cloud" | "clock" | "owner" | "terraform" | "directory";

/** Runs Terraform for clusters, with the access of one environment. */
export class TerraformRuns {
  readonly #options: TerraformRunsOptions;

  constructor(options: TerraformRunsOptions) {
    this.#options = options;
  }

  /** Where the cluster's state and lock are. */
  storage(spec: ClusterSpec): Storage {
    return this.#options.access.storage(spec);
  }

  /** As `verify` of the workflow. Takes no lock, so others may do the same at the same time: each in its own folder. */
  async verify(options: Omit<VerifyOptions, Given>): Promise<Verified> {
    const given = this.#given(options.spec, "verify");
    const directory = await ownFolder(given.directory, given.clock.now());
    return verify({ ...options, ...given, directory });
  }

  /** As `apply` of the workflow. */
  async apply(options: Omit<ApplyOptions, Given>): Promise<Plan> {
    const { hasEnded } = this.#options;
    const owner = { ...(await newRun(process.env)), ...(hasEnded && { hasEnded }) };
    return apply({ ...options, ...this.#given(options.spec, "apply", { [runVariable]: owner.runId }), owner });
  }

  #given(spec: ClusterSpec, what: "verify" | "apply", env: Readonly<Record<string, string>> = {}) {
    const { access, binary, directories, kill, providerFallback } = this.#options;
    return {
      storage: access.storage(spec),
      cloud: access.cloud(spec),
      clock: systemClock,
      directory: join(directories[what], statePrefix(spec)),
      terraform: (directory, signal, more = {}) =>
        new Terraform({ binary, directory, env, signal, kill, providerFallback, ...more }),
    } satisfies Pick<ApplyOptions, Exclude<Given, "owner">>;
  }
}
