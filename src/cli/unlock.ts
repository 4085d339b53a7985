import { ClusterAccess } from "../adapters/cluster-access.ts";
import { diagnosticsOf, readClusterFile, specOf } from "../adapters/cluster-files.ts";
import { systemClock } from "../adapters/system.ts";
import { hasErrors } from "../cluster/diagnostic.ts";
import { printable } from "../cluster/printable.ts";
import { heldState, isSeenAlive } from "../workflow/lock/unlock.ts";
import { unlockCommand } from "../workflow/lock/unlock-command.ts";
import { RunError } from "../workflow/run-error.ts";
import { confirm } from "./apply/confirm.ts";
import type { ExitCode } from "./exit.ts";
import { type Screen, tellDiagnostics } from "./screen.ts";

export interface UnlockOptions {
  readonly yes: boolean;
}

/** `quorate unlock`: shows who has locked Terraform's state, and releases the lock that is named by its ID. */
export async function unlock(
  path: string,
  id: string | undefined,
  { yes }: UnlockOptions,
  screen: Screen,
): Promise<ExitCode> {
  const file = await readClusterFile(path);
  tellDiagnostics(screen, diagnosticsOf([file]), [file]);
  if (hasErrors(file.diagnostics)) return 1;
  const spec = specOf(file);
  const storage = new ClusterAccess(process.env, process.cwd()).storage(spec);
  const held = await heldState(storage);
  if (held === undefined) {
    screen.print(`Terraform's state of ${spec.name} is not locked.\n`);
    return 0;
  }
  const { who, operation, created, run } = held.holder;
  const facts = { ID: held.id, "Locked by": who, For: operation, Since: created };
  screen.print(`Terraform's state of ${spec.name} is locked:\n`);
  for (const [name, value] of Object.entries(facts))
    screen.print(`  ${name.padEnd(10)} ${printable(value) || "unknown"}\n`);
  if (id === undefined) {
    screen.print(`\nIf its holder has crashed, release the lock: ${unlockCommand(path, held.id)}\n`);
    return 0;
  }
  if (id !== held.id) {
    const message = `The lock has the ID ${held.id}, not ${id}`;
    throw new RunError("other-lock", message, "Check who holds the lock now, then use its ID");
  }
  if (run !== undefined && (await isSeenAlive(run, storage, systemClock))) {
    const message = "The run that holds the lock is still active: it has just renewed the cluster lock";
    throw new RunError("holder-alive", message, "Wait until it has ended, or stop it first");
  }
  const question = "Release the lock? If its holder is still working, two runs will write to the same state.";
  if (!yes && !screen.interactive) {
    throw new RunError(
      "not-confirmed",
      "The command cannot ask for confirmation, because it does not run on a terminal",
      "Confirm with --yes",
    );
  }
  if (!yes && !(await confirm(screen, `${question} Only 'yes' will be accepted.`, "yes", new AbortController().signal)))
    throw new RunError("not-confirmed", "The lock was not released", "Run it again to release the lock");
  await held.release();
  screen.print("The lock is released.\n");
  return 0;
}
