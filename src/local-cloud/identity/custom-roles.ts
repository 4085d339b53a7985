import * as z from "zod";
import { addressMover } from "../../topology/names.ts";
import { alreadyExists, notFound } from "../cloud-error.ts";
import type { Json } from "../compute/collection.ts";
import type { ComputeCall } from "../compute/operation.ts";
import { parseBody } from "../compute/resource.ts";
import { methodNeeds } from "../permissions/methods.ts";
import { ok, type Reply } from "../request.ts";
import type { Store } from "../store.ts";
import { etagOf, requireEtag } from "./policies.ts";

const roleBody = z.looseObject({ includedPermissions: z.array(z.string()), etag: z.string().optional() });
const createBody = z.object({ roleId: z.string().regex(/^[\w.]{3,64}$/), role: roleBody });
const queryBody = z.looseObject({ fullResourceName: z.string().startsWith("//") });

/** Answers IAM's calls about a project's own roles; undefined for other paths. Throws CloudError. */
export function answerCustomRoles(store: Store, { method, path, body }: ComputeCall): Reply | undefined {
  if (path === "/v1/permissions:queryTestablePermissions") return ok(testablePermissions(body));
  const [, roles, id] = /^\/v1\/(projects\/[^/]+\/roles)(?:\/([^/]+))?$/.exec(path) ?? [];
  if (roles === undefined) return undefined;
  if (id === undefined) {
    const { roleId, role } = parseBody(createBody, body, "request");
    const name = `${roles}/${roleId}`;
    if (store.roles.get(name) !== undefined) throw alreadyExists(name);
    return saveRole(store, name, role);
  }
  const name = `${roles}/${id}`;
  const permissions = permissionsOf(store, name);
  if (method === "GET") return ok(roleView(name, permissions));
  const role = parseBody(roleBody, body, "role");
  requireEtag(role.etag, permissions);
  return saveRole(store, name, role);
}

function saveRole(store: Store, name: string, role: z.output<typeof roleBody>): Reply {
  store.roles.set(name, role.includedPermissions);
  return ok({ ...role, ...roleView(name, role.includedPermissions) }, name);
}

/** A project that is set up has the role that moves addresses. */
function permissionsOf(store: Store, name: string): readonly string[] {
  const given = !store.newProjects && name.endsWith(`/${addressMover.id}`) ? addressMover.permissions : undefined;
  const permissions = store.roles.get(name) ?? given;
  if (permissions === undefined) throw notFound(name);
  return permissions;
}

function roleView(name: string, includedPermissions: readonly string[]): Json {
  return { name, includedPermissions, etag: etagOf(includedPermissions) };
}

/** Lists the permissions that the local cloud checks. gcloud looks here for permissions to warn about. */
function testablePermissions(body: unknown): Json {
  parseBody(queryBody, body, "request");
  const needs = Object.values(methodNeeds).flat();
  const names = new Set(needs.map((need) => (typeof need === "string" ? need : need[0])));
  return { permissions: [...names].sort().map((name) => ({ name, stage: "GA" })) };
}
