import * as z from "zod";
import { notFound } from "../cloud-error.ts";
import type { Json } from "../compute/collection.ts";
import { projectQuotas } from "../compute/quotas.ts";
import { link, parseBody } from "../compute/resource.ts";
import { ok, type Reply } from "../request.ts";
import type { Store } from "../store.ts";
import { effectivePolicy, setOrganizationPolicy } from "./organization-policies.ts";
import { createProject, creationView, linkBillingAccount } from "./projects.ts";
import { enabledServices, enableServices } from "./services.ts";

/** A call, with its JSON body parsed. */
export interface ProjectCall {
  readonly method: string;
  readonly path: string;
  readonly body: unknown;
}

const servicesBody = z.looseObject({ serviceIds: z.array(z.string()).min(1).max(20) });
const enabling = { name: "operations/acat.p2-100000000001", done: true, response: {} };

/** Answers what concerns a project as a whole: its creation, billing, APIs, quotas and policies. Undefined for other paths. */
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
  if (path === "/v1/projects") {
    const created = createProject(store, body);
    return ok(creationView(created), `projects/${created}`);
  }
  const [, operation] = /^\/v1\/(operations\/.+)$/.exec(path) ?? [];
  if (operation !== undefined) return ok(findOperation(store, operation));
  const [, project = "", what = ""] = /^\/v1\/projects\/([^/:]+)([/:].+)$/.exec(path) ?? [];
  const [, service] = /^\/services\/(.+):enable$/.exec(what) ?? [];
  if (service !== undefined) return enable(store, project, [service]);
  switch (`${method} ${what}`) {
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
      return enable(store, project, parseBody(servicesBody, body, "request").serviceIds);
    case "POST :getEffectiveOrgPolicy":
      return ok({ ...effectivePolicy(store, project, body) });
    case "POST :setOrgPolicy":
      return ok({ ...setOrganizationPolicy(store, project, body) }, `projects/${project}`);
    case "PUT /billingInfo":
      return ok(linkBillingAccount(store, project, body), `projects/${project}/billingInfo`);
    default:
      return undefined;
  }
}

function enable(store: Store, project: string, services: readonly string[]): Reply {
  enableServices(store, project, services);
  return ok(enabling, `projects/${project}/services`);
}

/** Resource Manager and Service Usage have their operations at the same path. */
function findOperation(store: Store, name: string): Json {
  if (name === enabling.name) return enabling;
  const project = name.replace("operations/cp.", "");
  if (store.projects.get(project) === undefined) throw notFound(name);
  return creationView(project);
}
