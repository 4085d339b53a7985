import type { Diagnostic } from "../cluster/diagnostic.ts";
import { canBecome } from "../cluster/file/machine-series.ts";
import type { Step } from "../plan/step.ts";
import { fleetsOf } from "../topology/fleet.ts";
import type { Instance } from "../topology/topology.ts";
import { find } from "./situation.ts";

/** Says why replicas are replaced that the file keeps: people may expect a restart from another machine type or image. */
export function announceNewInstances(steps: readonly Step[]): Diagnostic[] {
  const [before, after] = [steps[0]?.before, steps.at(-1)?.after];
  if (!before || !after) return [];
  const byReason = new Map<string, string[]>();
  for (const fleet of fleetsOf(after)) {
    for (const instance of fleet.of(after)) {
      const reason = reasonFor(find(before, fleet, instance.name), instance);
      if (reason !== undefined) byReason.set(reason, [...(byReason.get(reason) ?? []), instance.name]);
    }
  }
  return [...byReason].map(([reason, names]) => ({
    severity: "warning",
    code: "Q094",
    message: `${names.join(", ")}: must be replaced, because an instance cannot change ${reason}`,
    remedy: "No action needed if intended: each new replica joins before the next old one is removed",
  }));
}

function reasonFor(was: Instance | undefined, is: Instance): string | undefined {
  if (was === undefined) return undefined;
  if (!canBecome(was.machineType, is.machineType)) return `from ${was.machineType} to ${is.machineType}`;
  return was.image === is.image ? undefined : `its image from ${was.image} to ${is.image}`;
}
