import * as z from "zod";
import { addressMover } from "../../topology/names.ts";
import { alreadyExists, notFound } from "../cloud-error.ts";
import { projectQuotas } from "../compute/quotas.ts";
import { link, parseBody } from "../compute/resource.ts";
import { ok, type Reply } from "../request.ts";
import type { Store } from "../store.ts";
import { effectivePolicy, setOrganizationPolicy } from "./organization-policies.ts";
import { enabledServices, enableServices } from "./services.ts";

/** A call, with its JSON body parsed. */
export interface ProjectCall {
  readonly method: string;
  readonly path: string;
  readonly body: unknown;
}

const roleBody = z.object({
  roleId: z.string().regex(/^[\w.]{3,64}$/),
  role: z.looseObject({ includedPermissions: z.array(z.string()) }),
});
const servicesBody = z.looseObject({ serviceIds: z.array(z.string()).min(1).max(20) });

/** Answers what concerns a project as a whole: its APIs, quotas, rights and policies. Undefined for other paths. */
export function answerProject(store: Store, { method, path, body }: ProjectCall): Reply | undefined {
  const [, quotas] = /^\/compute\/v1\/projects\/([^/]+)$/.exec(path) ?? [];
  if (quotas !== undefined && method === "GET")
    return ok({
      kind: "compute#project",
      id: "1000000000000000000",
      name: quotas,
      selfLink: link(`projects/${quotas}`),
      quotas: projectQuotas(store, quotas),
    });
  const [, project = "", what = ""] = /^\/v1\/projects\/([^/:]+)([/:].+)$/.exec(path) ?? [];
  switch (`${method} ${what.replace(/^\/roles\/.*/, "/roles")}`) {
    case "GET /services": {
      const services = enabledServices(store, project).map((name) => ({
        name: `projects/100000000001/services/${name}`,
        config: { name },
        state: "ENABLED",
        parent: "projects/100000000001",
      }));
      return ok({ services });
    }
    case "POST /services:batchEnable":
      enableServices(store, project, parseBody(servicesBody, body, "request").serviceIds);
      return ok({ name: "operations/acat.p2-100000000001", done: true, response: {} }, `projects/${project}/services`);
    case "POST :getEffectiveOrgPolicy":
      return ok({ ...effectivePolicy(store, project, body) });
    case "POST :setOrgPolicy":
      return ok({ ...setOrganizationPolicy(store, project, body) }, `projects/${project}`);
    case "GET /roles": {
      const name = `projects/${project}${what}`;
      const includedPermissions = store.roles.get(name);
      if (includedPermissions !== undefined) return ok({ name, includedPermissions });
      if (store.newProjects || !name.endsWith(`/${addressMover.id}`)) throw notFound(name);
      return ok({ name, includedPermissions: [...addressMover.permissions] });
    }
    case "POST /roles": {
      const { roleId, role } = parseBody(roleBody, body, "request");
      const name = `projects/${project}/roles/${roleId}`;
      if (store.roles.get(name) !== undefined) throw alreadyExists(name);
      store.roles.set(name, role.includedPermissions);
      return ok({ ...role, name }, name);
    }
    default:
      return undefined;
  }
}
