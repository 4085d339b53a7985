import { announcedInstance, type View } from "../../view.ts";

/** The subject's member of etcd runs with the quota in its metadata. */
export function quotaSet(subject: string, view: View): string | undefined {
  const running = view.snapshot.get(subject)?.quotaBytes;
  if (typeof running !== "number") return `etcd on ${subject} does not answer`;
  return running === announcedInstance(subject, view)?.etcdQuota
    ? undefined
    : `etcd on ${subject} still has the old quota`;
}
