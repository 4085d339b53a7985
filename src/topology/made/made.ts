import type { BalancerPart } from "./balancers.ts";
import type { Volume } from "./volumes.ts";

/** What the add-ons of a cluster have made on GCE. No state has it: it is listed from the API (docs/decisions/0074). */
export interface Made {
  readonly cluster: string;
  readonly volumes: readonly Volume[];
  /** In an order in which they can be deleted. */
  readonly balancers: readonly BalancerPart[];
  /** Addresses of Services that nothing uses. Nothing shows which cluster has reserved them. */
  readonly strays: readonly BalancerPart[];
  /** Why there may be more of each: the lists that could not be read. */
  readonly unlisted: { readonly volumes: readonly string[]; readonly balancers: readonly string[] };
}
