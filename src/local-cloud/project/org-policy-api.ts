import * as z from "zod";
import { alreadyExists, notFound, notImplemented } from "../cloud-error.ts";
import type { Json } from "../compute/collection.ts";
import type { ComputeCall } from "../compute/operation.ts";
import { lastPart, parseBody } from "../compute/resource.ts";
import { ok, type Reply } from "../request.ts";
import type { Store } from "../store.ts";
import type { OrganizationPolicy } from "./organization-policy.ts";

const policyBody = z.looseObject({
  name: z.string().regex(/^projects\/[^/]+\/policies\/[a-z]+\.[A-Za-z]+$/, "Not a policy."),
  spec: z.looseObject({ reset: z.boolean().optional() }),
});

/**
 * Answers the Organization Policy API, which gcloud uses for the same policies that Resource Manager shows. It reads and resets
 * them; setting one is 501. Undefined for other paths. Throws CloudError.
 */
export function answerOrgPolicy(store: Store, { method, path, body }: ComputeCall): Reply | undefined {
  const [, project, named] = /^\/v2\/projects\/([^/]+)\/policies(?:\/([^/]+))?$/.exec(path) ?? [];
  if (project === undefined) return undefined;
  const sent = method === "GET" ? undefined : parseBody(policyBody, body, "policy");
  const id = named ?? lastPart(sent?.name ?? "");
  const constraint = `constraints/${id}`;
  const name = `projects/${project}/policies/${id}`;
  const current = store.organizationPolicies.get(`${project}/${constraint}`);
  if (named === undefined && current !== undefined) throw alreadyExists(name);
  if (named !== undefined && current === undefined) throw notFound(name);
  if (method === "GET") return ok(policyView(name, current));
  if (sent?.spec.reset !== true) throw notImplemented(method, `${path} (without spec.reset)`);
  const reset = { constraint, restoreDefault: {} };
  store.organizationPolicies.set(`${project}/${constraint}`, reset);
  return ok(policyView(name, reset), name);
}

function policyView(name: string, policy: OrganizationPolicy | undefined): Json {
  const rules = [{ enforce: policy?.booleanPolicy?.enforced === true }];
  return { name, spec: policy?.["restoreDefault"] ? { reset: true } : { rules } };
}
