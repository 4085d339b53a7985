import { type Command, Option } from "commander";
import type { ExitCode } from "../exit.ts";
import type { Screen } from "../screen.ts";
import type { AddOptions } from "./add.ts";
import type { RemoveOptions } from "./remove.ts";
import type { UpgradeOptions } from "./upgrade.ts";

/** The commands that change only a cluster file. */
export function editing(root: Command, screen: Screen, finish: (code: ExitCode) => void): void {
  const dryRun = "print the diff; do not write the file";
  const etcd = "change the etcd nodes instead of the replicas, if etcd runs on nodes of its own";
  root
    .command("add")
    .description("Add replicas or etcd nodes to a cluster file. Comments are kept. This command changes only the file.")
    .argument("<file>", "cluster file")
    .argument("<zones...>", "zone of each new instance: its full name or its letter")
    .option(
      "--name <name>",
      "name of the new instance (default: <cluster>-<zone letter>, with a number if that name is taken)",
    )
    .option("--machine-type <type>", "machine type of the new instances (default: that of the others)")
    .option("--etcd", etcd, false)
    .option("--dry-run", dryRun, false)
    .action(async (file: string, zones: string[], options: AddOptions) =>
      finish(await (await import("./add.ts")).add(file, zones, options, screen)),
    );
  root
    .command("remove")
    .description(
      "Remove replicas or etcd nodes from a cluster file, by name or by zone. This command changes only the file.",
    )
    .argument("<file>", "cluster file")
    .argument("<instances...>", "names of replicas or etcd nodes, or zones: the full name or the letter")
    .option("--etcd", etcd, false)
    .option("--dry-run", dryRun, false)
    .action(async (file: string, targets: string[], options: RemoveOptions) =>
      finish(await (await import("./remove.ts")).remove(file, targets, options, screen)),
    );
  root
    .command("upgrade")
    .description(
      "Write another version into a cluster file, and say what stands in its way. A new minor emulates the old one, so it can be reverted. This command changes only the file.",
    )
    .argument("<file>", "cluster file")
    .argument("[version]", "such as 1.37.3 or 1.37 (default: the newest known patch release, or else the next minor)")
    .option("--commit", "remove emulatedVersion, after which there is no way back but a restore", false)
    .addOption(new Option("--etcd", "the version is etcd's").default(false).conflicts("commit"))
    .option("--offline", "do not ask the cluster", false)
    .option("--dry-run", dryRun, false)
    .action(async (file: string, version: string | undefined, options: UpgradeOptions) =>
      finish(await (await import("./upgrade.ts")).upgrade(file, version, options, screen)),
    );
}
