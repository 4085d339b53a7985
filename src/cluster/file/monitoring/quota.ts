import type { Problem } from "../../problem.ts";
import { quote } from "../../quote.ts";
import { text } from "../fields.ts";
import type { SectionRule } from "../section.ts";

const pattern = /^[1-9][0-9]{0,4}[MG]i$/;
const [mebibyte, gibibyte] = [2 ** 20, 2 ** 30];

/** The quota of a cluster whose file names none, in bytes. */
export const defaultQuota = 8 * gibibyte;

export function quotaBytes(quota: string): number {
  return Number.parseInt(quota, 10) * (quota.endsWith("Gi") ? gibibyte : mebibyte);
}

/** Returns a quota as the file has it. */
export function quotaText(bytes: number): string {
  return bytes % gibibyte === 0 ? `${bytes / gibibyte}Gi` : `${Math.ceil(bytes / mebibyte)}Mi`;
}

function quotaProblem(quota: string): Problem | undefined {
  if (pattern.test(quota) && quotaBytes(quota) >= 100 * mebibyte && quotaBytes(quota) <= 32 * gibibyte)
    return undefined;
  const message = `${quote(quota)} is not a quota from 100Mi to 32Gi`;
  return { code: "Q147", message, remedy: "Write a whole number with Mi or Gi, such as 8Gi" };
}

/** `spec.etcd.quota`. */
export const quota = text(quotaProblem, {
  title: "etcd quota",
  description:
    "Size of the database at which etcd refuses writes, from 100Mi to 32Gi. Changing it restarts one member at a time. Default: 8Gi.",
  pattern: pattern.source,
}).optional();

/** The disk also holds the copy that a defragmentation makes, and a snapshot from the leader. */
export const quotaFitsDisk: SectionRule<{
  readonly quota?: string | undefined;
  readonly disk: { readonly sizeGb: number };
}> = ({ quota, disk }) => {
  if (quota === undefined || disk?.sizeGb === undefined || quotaBytes(quota) <= defaultQuota) return [];
  const needed = Math.ceil((3 * quotaBytes(quota)) / gibibyte);
  if (disk.sizeGb >= needed) return [];
  const message = `A quota of ${quota} needs a data disk of ${needed} GB, and it has ${disk.sizeGb} GB`;
  return [{ path: ["quota"], problem: { code: "Q147", message, remedy: "Raise spec.etcd.disk.sizeGb" } }];
};
