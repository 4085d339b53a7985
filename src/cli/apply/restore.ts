import type { RestoreRequest } from "../../plan/request.ts";
import type { ExitCode } from "../exit.ts";
import type { Screen } from "../screen.ts";
import type { ApplyOptions } from "./apply.ts";
import { applyOrPreview } from "./apply-or-preview.ts";

export interface RestoreOptions extends ApplyOptions {
  readonly dryRun: boolean;
  readonly again: boolean;
  readonly cancel: boolean;
  readonly from?: string;
}

/** `quorate restore` and `quorate recover`. A dry run is a verified plan, because the source depends on the live cluster. */
export async function restore(
  path: string,
  source: RestoreRequest,
  options: RestoreOptions,
  screen: Screen,
): Promise<ExitCode> {
  return applyOrPreview(path, { ...source, again: options.again, cancel: options.cancel }, options, screen);
}
