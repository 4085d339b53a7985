import { cloudName } from "../../adapters/cloud-name.ts";
import { diagnosticsOf, readClusterFile, specOf } from "../../adapters/cluster-files.ts";
import { hasErrors } from "../../cluster/diagnostic.ts";
import type { ChangeRequest } from "../../plan/request.ts";
import { renderJson } from "../../report/json/json.ts";
import { renderTerminal } from "../../report/terminal/terminal.ts";
import type { ExitCode } from "../exit.ts";
import { refuseOtherRelease } from "../local/other-release.ts";
import { type Screen, tellDiagnostics } from "../screen.ts";
import { stopOnSignals } from "../stop.ts";
import { cliTerraform, terraformRuns } from "../terraform-runs.ts";
import { type ApplyOptions, applyRequest } from "./apply.ts";
import { ProgressPrinter } from "./progress-printer.ts";

/** Applies a request. With `dryRun`, only prints its verified plan. */
export async function applyOrPreview(
  path: string,
  request: ChangeRequest,
  options: ApplyOptions & { readonly dryRun: boolean },
  screen: Screen,
): Promise<ExitCode> {
  if (!options.dryRun) return applyRequest(path, request, options, screen);
  const file = await readClusterFile(path);
  tellDiagnostics(screen, diagnosticsOf([file]), [file]);
  if (hasErrors(file.diagnostics)) return 1;
  await refuseOtherRelease(process.env);
  const binary = await cliTerraform(screen);
  const stop = stopOnSignals(screen);
  const progress = ProgressPrinter.besideResult(screen);
  const { plan } = await terraformRuns(binary, stop, screen)
    .verify({ spec: specOf(file), request, signal: stop.gently, emit: progress.take })
    .finally(() => {
      progress.pause();
      stop.dispose();
    });
  const shown = { ...screen, details: options.details, cloud: cloudName(process.env).name };
  screen.print(options.format === "json" ? renderJson(plan) : renderTerminal(plan, shown));
  return hasErrors(plan.diagnostics) ? 1 : 0;
}
