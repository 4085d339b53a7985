import type { Diagnostic } from "../cluster/diagnostic.ts";
import type { Step } from "../plan/step.ts";
import type { OutdatedPart } from "../topology/outdated-parts.ts";

/** What a reviewer has to know of a plan beyond its single steps. */
export function announce(steps: readonly Step[]): Diagnostic[] {
  return [...twoVoters(steps), ...steps.flatMap(closes)];
}

/** Warns of what stops working beside the cluster where an earlier release left it open. */
function closes({ id, before, after }: Step): Diagnostic[] {
  const goes = (part: OutdatedPart) =>
    after !== null && before?.outdated?.includes(part) === true && after.outdated?.includes(part) !== true;
  const warning = { severity: "warning", code: "Q089" } as const;
  const rules: Diagnostic = {
    ...warning,
    message: `Step ${id} blocks traffic to the replicas that only the network's default firewall rules allow`,
    remedy:
      "If workers, monitoring or people reach them that way, first add a firewall rule of your own, with a priority below 65000",
  };
  const nat: Diagnostic = {
    ...warning,
    message: `From step ${id} on, this cluster's NAT serves only the subnetwork ${after?.settings.network.subnetwork}`,
    remedy: "If instances in other subnetworks of the region need it, create a NAT for them right after this step",
  };
  return [...(goes("openToOthers") ? [rules] : []), ...(goes("wideNat") ? [nat] : [])];
}

/** Warns of two voters on the way to another number: the loss of either stops the cluster for that while (R2, R10). */
function twoVoters(steps: readonly Step[]): Diagnostic[] {
  const last = steps.at(-1);
  if (last?.etcd.after.voters === 2) return [];
  const windows = steps
    .filter((step) => step.etcd.after.voters === 2 && step.etcd.before.voters !== 2)
    .map((begin) => {
      const end = steps.find((step) => step.id > begin.id && step.etcd.after.voters !== 2);
      return `from the end of step ${begin.id} to the end of step ${end?.id ?? "the last"}`;
    });
  if (windows.length === 0) return [];
  return [
    {
      severity: "warning",
      code: "Q058",
      message: `etcd has two voters ${windows.join(", and ")}: it stops if one of them fails`,
      remedy: "Apply while both zones are healthy. The cluster file needs no change",
    },
  ];
}
