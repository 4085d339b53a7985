import type { View } from "../view.ts";

/** The subject's API server was started with exactly the etcd nodes that are announced to it. */
export function etcdServers(subject: string, { etcdServers: announced, snapshot }: View): string | undefined {
  const report = snapshot.get(subject);
  if (report === undefined) return `${subject} not reporting yet`;
  const wanted = announced.get(subject);
  const known = report.etcdServers ?? [];
  if (wanted === undefined || known.toSorted().join() === wanted.toSorted().join()) return undefined;
  return `the API server of ${subject} still uses the old etcd endpoints${known.length > 0 ? ` (${known.join(", ")})` : ""}`;
}
