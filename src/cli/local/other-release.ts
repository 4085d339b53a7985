import { runsOtherRelease } from "../../local-cloud/daemon.ts";
import { RunError } from "../../workflow/run-error.ts";
import type { Screen } from "../screen.ts";
import { urlInShell } from "./which-cloud.ts";

const problem = (url: string): string => `The local cloud at ${url} was started by another release of Quorate`;
const remedy =
  'Stop and start it in its folder; its resources are kept: `quorate local stop`, then `eval "$(quorate local start)"`';

/** Warns if the local cloud at `url` runs another release. */
export async function warnOfOtherRelease(url: string, screen: Screen): Promise<void> {
  if (await runsOtherRelease(url)) screen.tell(`Warning: ${problem(url)}. ${remedy}.\n`);
}

/**
 * Throws a RunError if the shell points to a local cloud that runs another release. That cloud may lack calls that this
 * release makes, and the apply would fail in the middle of a step.
 */
export async function refuseOtherRelease(env: NodeJS.ProcessEnv): Promise<void> {
  const url = urlInShell(env);
  if (url !== undefined && (await runsOtherRelease(url))) throw new RunError("refused", problem(url), remedy);
}
