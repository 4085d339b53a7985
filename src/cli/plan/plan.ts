import type { ExitCode } from "../exit.ts";
import { noFiles } from "../no-files.ts";
import type { Screen } from "../screen.ts";
import { type ClusterPlans, planFromFile } from "./plan-clusters.ts";
import { planNew } from "./plan-new.ts";
import { type Format, printPlans } from "./print-plans.ts";

export interface PlanOptions {
  /** Plan as if no cluster existed. */
  readonly new?: boolean;
  /** Compare with this file instead of with Terraform's state. */
  readonly from?: string;
  /** Compare with the files at this commit instead of with Terraform's state. */
  readonly fromGit?: string;
  /** Look at the cluster as it is, with Terraform. */
  readonly verify?: boolean;
  /** Show also the gates of each step, and what it does to each resource; Markdown and JSON always have them. */
  readonly details: boolean;
  readonly format: Format;
  /** Where the plans are written as a page for browsers, too. */
  readonly html?: string;
}

/** `quorate plan`: what applying the files would do, from Terraform's state as it is stored or from other files. */
export async function plan(paths: readonly string[], options: PlanOptions, screen: Screen): Promise<ExitCode> {
  const plans = await plansOf(paths, options, screen);
  const pages =
    options.details && options.format === "text" && screen.interactive
      ? (await import("./pager.ts")).paged(screen)
      : undefined;
  const page =
    options.html === undefined ? undefined : new (await import("./plan-page.ts")).PlanPage(plans, options.html);
  const { exitCode, nothing } = await printPlans(page ?? plans, options, pages ?? screen);
  pages?.show();
  if (nothing) return noFiles(screen);
  const isWritten = page === undefined || (await page.write(screen));
  return isWritten ? exitCode : 1;
}

async function plansOf(
  paths: readonly string[],
  { new: isNew = false, from, fromGit, verify = false }: PlanOptions,
  screen: Screen,
): Promise<ClusterPlans> {
  // A plan loads what runs Terraform or Git only if it needs them.
  if (verify) return (await import("./verify-plans.ts")).verifyPlans(paths, screen);
  if (isNew) return planNew(paths);
  if (fromGit !== undefined) return (await import("./compare-git.ts")).planFromGit(paths, fromGit);
  if (from !== undefined) return planFromFile(paths, from);
  return (await import("./plan-from-state.ts")).planFromState(paths);
}
