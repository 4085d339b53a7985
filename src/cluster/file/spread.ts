import { quorum } from "../quorum.ts";
import type { Violation } from "../violation.ts";

/** Instances of a list, as far as the file says where they are. */
type Placed = readonly ({ readonly zone?: string | undefined } | undefined)[];

/**
 * Instances with a vote stand in as many zones as they could: three, or one each when they are fewer. Beyond three, no zone
 * holds so many that losing it loses the quorum where an even spread over three would keep it. `list` is the list's key in its
 * section, `noun` what one of them is.
 */
export function votersSpread(list: string, noun: string, instances: Placed): Violation[] {
  const counts = countByZone(instances);
  const count = instances.length;
  if (counts === undefined || count < 2 || count > 7) return [];
  const most = Math.max(...counts.values());
  const possible = Math.min(count, 3);
  const avoidable = losesQuorum(count, most) && !losesQuorum(count, Math.ceil(count / possible));
  if (counts.size >= possible && !avoidable) return [];
  const fate = losesQuorum(count, most)
    ? "if it fails, etcd loses quorum"
    : "if it fails, etcd loses most of its fault tolerance";
  return [crowded(list, noun, instances, counts, fate, possible)];
}

/** Instances without a vote stand in two zones at least, if they are two or more: one is enough to serve. */
export function serversSpread(list: string, noun: string, instances: Placed): Violation[] {
  const counts = countByZone(instances);
  if (counts?.size !== 1 || instances.length < 2) return [];
  return [crowded(list, noun, instances, counts, "if it fails, the API is down", Math.min(instances.length, 3))];
}

function crowded(
  list: string,
  noun: string,
  instances: Placed,
  counts: ReadonlyMap<string, number>,
  fate: string,
  possible: number,
): Violation {
  const most = Math.max(...counts.values());
  const zone = [...counts].find(([, count]) => count === most)?.[0];
  const message = `${most} of ${instances.length} ${noun}s are in the zone ${zone}; ${fate}`;
  const remedy = `Spread the ${noun}s evenly over ${possible} zones`;
  const last = instances.findLastIndex((instance) => instance?.zone === zone);
  return { path: [list, last, "zone"], problem: { code: "Q048", message, remedy } };
}

/** undefined where an instance's zone is not known. */
function countByZone(instances: Placed): ReadonlyMap<string, number> | undefined {
  const counts = new Map<string, number>();
  for (const instance of instances) {
    if (instance?.zone === undefined) return undefined;
    counts.set(instance.zone, (counts.get(instance.zone) ?? 0) + 1);
  }
  return counts;
}

function losesQuorum(voters: number, lost: number): boolean {
  return voters - lost < quorum(voters);
}
