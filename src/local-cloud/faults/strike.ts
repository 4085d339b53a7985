import { CloudError } from "../cloud-error.ts";
import type { Store } from "../store.ts";
import { type Fault, faultShape } from "./fault.ts";
import { groupFaults } from "./group-faults.ts";

/** Puts a fault into the store. Throws CloudError 400 for one that cannot be. */
export function inject(store: Store, wanted: unknown): Fault {
  const parsed = faultShape.safeParse(wanted);
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    throw new CloudError(400, "invalid", `${issue?.path.join(".") || "The fault"}: ${issue?.message}`);
  }
  const fault: Fault = { ...parsed.data, id: String(store.next("fault")), seen: 0, struck: 0 };
  store.faults.set(fault.id, fault);
  return fault;
}

/** Takes all faults out of the store. Answers how many there were. */
export function clearFaults(store: Store): number {
  const all = store.faults.values();
  for (const { id } of all) store.faults.delete(id);
  return all.length;
}

interface Call {
  readonly method: string;
  /** With its query. */
  readonly path: string;
  /** The service account that the call gives a role or an instance to. */
  readonly account?: string | undefined;
  /** True for a managed group's own attempt to create an instance. */
  readonly byGroup?: boolean;
}

/** Returns the service account that a request's body gives a role or an instance to. */
export function accountIn(content: Buffer): string | undefined {
  // An upload may be longer than any string.
  const text = content.toString("utf8", 0, 2 ** 20);
  return /"(?:serviceAccount:|email":\s*")([\w-]+@[\w-]+\.iam\.gserviceaccount\.com)"/.exec(text)?.[1];
}

/** The fault that strikes this call, counted in the store; the oldest, where several would. */
export function strike(store: Store, { method, path, account, byGroup = false }: Call) {
  let striking: Fault | undefined;
  for (const fault of store.faults.values()) {
    if (fault.method !== undefined && fault.method !== method) continue;
    if (fault.kind in groupFaults !== byGroup || (fault.kind === "new-account" && account === undefined)) continue;
    if (!new RegExp(fault.path).test(path)) continue;
    const seen = fault.seen + 1;
    const due = seen >= fault.nth && (fault.count === 0 || fault.struck < fault.count);
    const strikes = due && striking === undefined;
    const counted = { ...fault, seen, struck: fault.struck + (strikes ? 1 : 0) };
    store.faults.set(fault.id, counted);
    if (strikes) striking = counted;
  }
  return striking;
}
