import type { View } from "../view.ts";

/** The load balancer knows the subject. Reports of earlier versions do not say it. */
export function reached(subject: string, { snapshot }: View): string | undefined {
  const report = snapshot.get(subject);
  if (report === undefined) return `${subject} not reporting yet`;
  return report.reached === false
    ? `the load balancer does not reach ${subject}; if you manage it, check its backend list`
    : undefined;
}
