import { join } from "node:path";
import { cloudName } from "../../adapters/cloud-name.ts";
import { type ClusterFile, diagnosticsOf, readClusterFile, specOf } from "../../adapters/cluster-files.ts";
import { hasErrors } from "../../cluster/diagnostic.ts";
import { describe } from "../../cluster/user-error.ts";
import { refusesRest } from "../../plan/refused-rest.ts";
import { type ChangeRequest, type Deletion, deletesCluster, restoresCluster, toReplace } from "../../plan/request.ts";
import { renderEvent } from "../../report/progress.ts";
import { renderTerminal } from "../../report/terminal/terminal.ts";
import { RunError } from "../../workflow/run-error.ts";
import type { ExitCode } from "../exit.ts";
import { refuseOtherRelease } from "../local/other-release.ts";
import { type Screen, tellDiagnostics } from "../screen.ts";
import { stopOnSignals } from "../stop.ts";
import { cliTerraform, terraformRuns } from "../terraform-runs.ts";
import { accept } from "./accept.ts";
import { clusterFacts } from "./cluster-facts.ts";
import { readReviewedPlan } from "./reviewed-plan.ts";
import { RunLog } from "./run-log.ts";
import { runOutputs } from "./run-output.ts";

export interface ApplyOptions {
  /** The plan that was reviewed, by its digest or the file that has it as JSON: no other is applied. */
  readonly plan?: string;
  readonly yes: boolean;
  /** Show all that the plan does to each resource. */
  readonly details: boolean;
  /** Seconds. */
  readonly lockTimeout: number;
  /** Seconds. */
  readonly gateTimeout: number;
  readonly format: keyof typeof runOutputs;
}

/** `quorate apply`: brings the cluster to what the file asks for, step by step. */
export async function applyFile(file: string, options: ApplyOptions, screen: Screen): Promise<ExitCode> {
  return applyRequest(file, undefined, options, screen);
}

/** `quorate delete`: deletes the whole cluster. */
export async function deleteFile(
  file: string,
  options: ApplyOptions & Required<Omit<Deletion, "kind">>,
  screen: Screen,
): Promise<ExitCode> {
  const { withVolumes, keepBalancers, withKeys } = options;
  return applyRequest(file, { kind: "delete-cluster", withVolumes, keepBalancers, withKeys }, options, screen);
}

/** Applies what the file asks for, and with it what is requested beyond that. */
export async function applyRequest(
  path: string,
  request: ChangeRequest | undefined,
  options: ApplyOptions,
  screen: Screen,
): Promise<ExitCode> {
  return applyRead(path, await readClusterFile(path), request, options, screen);
}

/** Like `applyRequest`, for a file that was read or edited. `onAccepted` runs between the confirmation and the first step. */
export async function applyRead(
  path: string,
  file: ClusterFile,
  request: ChangeRequest | undefined,
  options: ApplyOptions,
  screen: Screen,
  onAccepted?: () => Promise<void>,
): Promise<ExitCode> {
  tellDiagnostics(screen, diagnosticsOf([file]), [file]);
  if (hasErrors(file.diagnostics)) return 1;
  const spec = specOf(file);
  if (options.format === "json" && !options.yes && options.plan === undefined) throw unaskable;
  const reviewed = options.plan === undefined ? undefined : await readReviewedPlan(options.plan, spec.name);
  await refuseOtherRelease(process.env);
  const binary = await cliTerraform(screen);
  const stop = stopOnSignals(screen);
  const runs = terraformRuns(binary, stop, screen);
  const operation = operationOf(request);
  const log = new RunLog(join(".quorate", "logs"), spec.name, new Date());
  log.write(`${operation} of ${path}, project ${spec.project}, ${cloudName(process.env).name}`);
  const output = runOutputs[options.format](spec, screen);
  let accepted = false;
  try {
    const plan = await runs.apply({
      spec,
      file: path,
      request,
      operation,
      lockTimeoutMs: options.lockTimeout * 1000,
      gateTimeoutMs: options.gateTimeout * 1000,
      signal: stop.gently,
      emit: (event) => {
        log.write(renderEvent(event, { color: false }));
        output.event(event);
      },
      accept: async (plan) => {
        output.pause();
        log.write(renderTerminal(plan, { color: false, width: screen.width, details: true }));
        accepted = await accept(plan, { ...options, request, reviewed }, output, screen, stop.gently);
        if (accepted) await onAccepted?.();
        return accepted;
      },
    });
    output.pause();
    if (plan.steps.length === 0) {
      output.plan(plan, false);
      return hasErrors(plan.diagnostics) ? 1 : 0;
    }
    if (plan.to !== null) {
      output.cluster(await clusterFacts(spec, plan.to, runs.storage(spec), path));
    }
    if (refusesRest(plan)) throw onlySetBack;
    return 0;
  } catch (error) {
    output.pause();
    output.failure(error);
    log.write(describe(error));
    // Before that, the log has nothing that the terminal does not show.
    if (accepted && log.file !== undefined) screen.tell(`Log of this run: ${log.file}\n\n`);
    throw error;
  } finally {
    stop.dispose();
  }
}

const unaskable = new RunError(
  "not-confirmed",
  "With --format json, the command cannot ask for confirmation",
  "Confirm with --yes, or name the reviewed plan with --plan where the command has that option",
);

/** Scripts must not go on as if the cluster were as its file asks for. */
const onlySetBack = new RunError(
  "refused",
  "Only changes made outside Quorate were reverted. All other changes were refused",
  "Plan again: the refusal may no longer apply",
);

/** What the lock says that a run does. */
function operationOf(request: ChangeRequest | undefined): string {
  const replica = toReplace(request);
  if (replica !== undefined) return `replacement of ${replica}`;
  if (restoresCluster(request) || request?.kind === "defragment") return request.kind;
  return deletesCluster(request) ? "delete" : "apply";
}
