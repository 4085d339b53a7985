import type { View } from "../../view.ts";

/** The subject's member of etcd runs with the quota in its metadata. */
export function quotaSet(subject: string, { snapshot, quotas }: View): string | undefined {
  const running = snapshot.get(subject)?.quotaBytes;
  if (typeof running !== "number") return `etcd on ${subject} does not answer`;
  return running === quotas?.get(subject) ? undefined : `etcd on ${subject} still has the old quota`;
}
