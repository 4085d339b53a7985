import { isAddOnReady, waitsForGrant } from "../../topology/workloads/add-ons.ts";
import type { View } from "../view.ts";

/** The subject, which is an add-on that calls Google, is at work. For `add-ons-ready` it is enough that it waits for its grant. */
export function addOnRuns(subject: string, { snapshot }: View): string | undefined {
  const reports = [...snapshot.values()];
  if (waitsForGrant(subject, reports)) return "waiting for its IAM permissions: `quorate doctor` prints the commands";
  const knowing = reports.filter(({ granted }) => granted?.includes(subject));
  return isAddOnReady(subject, knowing) ? undefined : `${subject} not ready yet`;
}
