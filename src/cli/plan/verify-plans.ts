import {
  type ClusterFile,
  diagnosticsOf,
  isBad,
  isValid,
  readClusterFiles,
  specOf,
} from "../../adapters/cluster-files.ts";
import type { TerraformRuns } from "../../adapters/terraform-runs.ts";
import type { Diagnostic } from "../../cluster/diagnostic.ts";
import { diagnose } from "../../cluster/problem.ts";
import { isUserError } from "../../cluster/user-error.ts";
import type { TerraformBinary } from "../../terraform/binary.ts";
import { whyMissing } from "../../workflow/existing-cluster.ts";
import type { VerifyOptions } from "../../workflow/verify.ts";
import { ProgressPrinter } from "../apply/progress-printer.ts";
import { refuseOtherRelease } from "../local/other-release.ts";
import type { Screen } from "../screen.ts";
import { stopOnSignals } from "../stop.ts";
import { cliTerraform, terraformRuns } from "../terraform-runs.ts";
import { type ClusterPlan, type ClusterPlans, planOf } from "./plan-clusters.ts";

/** Verified plans: on refreshed state and live health, with Terraform's own plan of each first step. Changes nothing. */
export async function verifyPlans(paths: readonly string[], screen: Screen): Promise<ClusterPlans> {
  const files = await readClusterFiles(paths);
  await refuseOtherRelease(process.env);
  const binary = await cliTerraform(screen);
  return {
    plans: verifyInTurn(files.filter(isValid), binary, screen),
    diagnostics: diagnosticsOf(files.filter(isBad)),
    files,
  };
}

async function* verifyInTurn(files: readonly ClusterFile[], binary: TerraformBinary, screen: Screen) {
  const stop = stopOnSignals(screen);
  const runs = terraformRuns(binary, stop, screen);
  const progress = ProgressPrinter.besideResult(screen);
  try {
    for (const file of files) {
      const found = await verifyOne(file, runs, { signal: stop.gently, emit: progress.take });
      progress.pause();
      yield found;
    }
  } finally {
    progress.pause();
    stop.dispose();
  }
}

async function verifyOne(
  file: ClusterFile,
  runs: TerraformRuns,
  following: Pick<VerifyOptions, "signal" | "emit">,
): Promise<ClusterPlan | Diagnostic> {
  try {
    const spec = specOf(file);
    const { plan, observed } = await runs.verify({ spec, ...following });
    if (observed === null) {
      following.emit?.({ event: "message", text: `${(await whyMissing(runs.storage(spec), spec)).text}.` });
    }
    return planOf(file, plan);
  } catch (error) {
    if (!isUserError(error)) throw error;
    const message = [error.message.replace(/\.$/, ""), ...(error.details ?? [])].join("\n");
    return diagnose({ code: "Q068", message, remedy: error.remedy }, file.source.positionOf([]));
  }
}
