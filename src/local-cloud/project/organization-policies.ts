import * as z from "zod";
import { notImplemented } from "../cloud-error.ts";
import { parseBody } from "../compute/resource.ts";
import type { Store } from "../store.ts";
import { type OrganizationPolicy, policyBody } from "./organization-policy.ts";

const obeyed = [
  "constraints/compute.disableGuestAttributesAccess",
  "constraints/compute.skipDefaultNetworkCreation",
  "constraints/iam.disableServiceAccountCreation",
];

/** Whether a constraint that is on or off is on in a project. */
export function isEnforced(store: Store, project: string, constraint: string): boolean {
  return store.organizationPolicies.get(`${project}/constraints/${constraint}`)?.booleanPolicy?.enforced === true;
}

/** The policy that is in force for a constraint: the one that was set, or Google's default, which forbids nothing. */
export function effectivePolicy(store: Store, project: string, body: unknown): OrganizationPolicy {
  const { constraint } = parseBody(policyBody, body, "request");
  return store.organizationPolicies.get(`${project}/${constraint}`) ?? { constraint };
}

/** Sets a policy; 501 for one that the local cloud would not obey. */
export function setOrganizationPolicy(store: Store, project: string, body: unknown): OrganizationPolicy {
  const { policy } = parseBody(z.looseObject({ policy: policyBody }), body, "request");
  if (!obeyed.includes(policy.constraint)) throw notImplemented("POST", `:setOrgPolicy (${policy.constraint})`);
  store.organizationPolicies.set(`${project}/${policy.constraint}`, policy);
  return policy;
}
