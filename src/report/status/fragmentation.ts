import { fileCommand } from "../../cluster/quote.ts";
import type { ClusterStatus, ReplicaStatus } from "../json/status-document.ts";

const mebibyte = 2 ** 20;

/** Proposes a defragmentation if that is worth it. */
export function proposeDefragmentation({ replicas, etcdNodes, file }: ClusterStatus) {
  const gain = Math.max(0, ...[...replicas, ...etcdNodes].map(worthwhileGain));
  if (gain === 0) return undefined;
  return {
    says: `A defragmentation would shrink etcd's database by ${Math.round(gain / mebibyte)} MiB:`,
    commands: [fileCommand("defragment", file)],
  };
}

/** Returns the unused bytes if they are half of the database and 256 MiB, or a tenth of one that is near its quota; else 0. */
function worthwhileGain({ dataBytes, usedBytes, quotaBytes }: ReplicaStatus): number {
  if (dataBytes === null || usedBytes === undefined) return 0;
  const unused = dataBytes - usedBytes;
  const isNearQuota = quotaBytes !== undefined && dataBytes > 0.8 * quotaBytes;
  return unused >= (isNearQuota ? dataBytes / 10 : Math.max(dataBytes / 2, 256 * mebibyte)) ? unused : 0;
}
