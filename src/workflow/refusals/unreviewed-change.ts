import type { Violation } from "../../terraform/guard.ts";
import { RunError } from "../run-error.ts";

const somethingElse =
  "Existing resources have names that this cluster needs. Delete them if they are unused, or change the names in the cluster file. If they belong to this cluster, check the backend: the state may be elsewhere";

/** Why a step is not applied whose real plan holds more than was reviewed (R8). `remedy` is for changes of known resources. */
export function unreviewedChange(message: string, remedy: string, violations: readonly Violation[]): RunError {
  return new RunError(
    "unreviewed-change",
    message,
    violations.some(({ taken }) => taken) ? somethingElse : remedy,
    violations.map(({ address, what }) => `${address} ${what}`),
  );
}
