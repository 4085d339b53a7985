import type { View } from "../view.ts";

/** The add-ons that are announced to the subject are in the cluster as announced, and ready. */
export function addOnsReady(subject: string, { addOns: announced, snapshot }: View): string | undefined {
  const report = snapshot.get(subject);
  if (report === undefined) return `${subject} not reporting yet`;
  const { addOns } = report;
  // What runs on a replica is of the release that it has booted with.
  if (addOns === undefined) return `${subject} installs add-ons only after its next restart`;
  const missing = (announced.get(subject) ?? []).filter((name) => !addOns.includes(name));
  return missing.length === 0 ? undefined : `${missing.join(", ")} not ready yet`;
}
