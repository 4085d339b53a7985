import { type Command, Option } from "commander";
import type { ExitCode } from "../exit.ts";
import type { Screen } from "../screen.ts";
import { applyOptions, reviewedHelp } from "./apply-options.ts";
import type { RestoreOptions } from "./restore.ts";

/** Adds `restore` and `recover`. */
export function restoreCommands(root: Command, screen: Screen, finish: (code: ExitCode) => void): void {
  const command = (name: string) =>
    applyOptions(root.command(name))
      .argument("<file>", "cluster file")
      .option("--dry-run", "only show the steps and what would be lost; change nothing", false)
      .option("--plan <plan>", reviewedHelp)
      .option("--yes", "apply without asking", false)
      .option("--again", "start an interrupted run again instead of finishing it", false)
      .addOption(
        new Option("--cancel", "cancel an interrupted run that has deleted no instance yet")
          .default(false)
          .conflicts("again"),
      );
  const load = () => import("./restore.ts");
  command("restore")
    .description(
      "Take a cluster back to a backup, also if its instances and disks are gone. All later changes are lost. If the command is interrupted, `quorate apply` continues.",
    )
    .argument("[backup]", "ID from `quorate backups` (default: the newest)")
    .action(async (file: string, backup: string | undefined, options: RestoreOptions) =>
      finish(await (await load()).restore(file, { kind: "restore", backup }, options, screen)),
    );
  command("recover")
    .description(
      "Bring back a cluster that has lost etcd's quorum for good, from the newest data: a surviving member's, or a backup. If the command is interrupted, `quorate apply` continues.",
    )
    .option("--from <member>", "use the data disk of this replica or etcd node, and give up the others")
    .action(async (file: string, options: RestoreOptions) => {
      const request = { kind: "recover", from: options.from } as const;
      finish(await (await load()).restore(file, request, options, screen));
    });
}
