import type { View } from "../view.ts";

/** The certificate of the subject's API server is valid for all announced names. */
export function certificateNames(subject: string, { extraSans, internalAddress, snapshot }: View): string | undefined {
  const report = snapshot.get(subject);
  if (report === undefined) return `${subject} not reporting yet`;
  // What runs on a replica is of the release that it has booted with.
  const { extraSans: served } = report;
  if (served === undefined) return `${subject} gets a new certificate only after its next restart`;
  const missing = extraSans.filter((name) => !served.includes(name));
  if (internalAddress && served.every((name) => extraSans.includes(name))) missing.push("the internal address");
  return missing.length === 0 ? undefined : `the certificate of ${subject} is not valid for ${missing.join(", ")} yet`;
}
