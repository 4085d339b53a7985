import { CloudError } from "../cloud-error.ts";
import type { MethodId } from "./methods.ts";

/**
 * 403, in the words of the API that a method belongs to: the caller lacks a permission. Resource Manager alone does not say which
 * one.
 */
export function denied(id: MethodId, permission: string, path: string): CloudError {
  const target = /projects\/[^:?]*/.exec(path)?.[0] ?? path;
  const message = {
    cloudbilling: "The caller does not have permission",
    cloudresourcemanager: id.endsWith("setIamPolicy")
      ? "Policy update access denied."
      : "The caller does not have permission",
    compute: `Required '${permission}' permission for '${target}'`,
    iam: `Permission '${permission}' denied on resource (or it may not exist).`,
    orgpolicy: `Permission '${permission}' denied on resource '${target}' (or it may not exist).`,
    secretmanager: `Permission '${permission}' denied for resource '${target}' (or it may not exist).`,
    serviceusage: "The caller does not have permission",
    storage: `The caller does not have ${permission} access to the Google Cloud Storage object. Permission '${permission}' denied on resource (or it may not exist).`,
  }[apiOf(id)];
  return new CloudError(403, "forbidden", message);
}

type ApiName<Id extends string> = Id extends `${infer Name}.${string}` ? Name : never;

function apiOf(id: MethodId): ApiName<MethodId> {
  return id.slice(0, id.indexOf(".")) as ApiName<MethodId>;
}
