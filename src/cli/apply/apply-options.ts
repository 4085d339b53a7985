import { type Command, Option } from "commander";
import { parseWholeNumber } from "../parse-whole-number.ts";
import type { ApplyOptions } from "./apply.ts";

export const reviewedHelp =
  "apply without asking, but only this reviewed plan, or the rest of it: its digest, or a file from `quorate plan --format json`";
export const defaultGateTimeout = 900;
export const detailsHelp = "also show the gates of each step, and what it does to each resource";

/** Adds the options of every command that applies a plan. */
export function applyOptions(command: Command): Command {
  return command
    .option("--details", detailsHelp, false)
    .addOption(
      new Option("--format <format>", "output format; json writes one event on each line")
        .choices(["text", "json"] satisfies ApplyOptions["format"][])
        .default("text"),
    )
    .addOption(
      new Option("--lock-timeout <seconds>", "how long to wait if another run, or another Terraform, holds a lock")
        .default(0)
        .argParser(parseWholeNumber),
    )
    .addOption(
      new Option("--gate-timeout <seconds>", "how long to wait at each gate for the cluster to be ready")
        .default(defaultGateTimeout)
        .argParser(parseWholeNumber),
    );
}
