import { CloudError } from "../cloud-error.ts";
import { projectNumber } from "../identity/project-number.ts";
import type { Store } from "../store.ts";
import { isEnforced } from "./organization-policies.ts";

/** What the local cloud answers, and what is on in every project. */
const initial = ["cloudapis", "logging", "monitoring", "servicemanagement", "serviceusage", "storage", "storage-api"];
const others = ["cloudresourcemanager", "compute", "iam", "iamcredentials", "secretmanager", "sts"];
/** APIs that cannot be enabled without a billing account. */
const billed = ["compute.googleapis.com", "secretmanager.googleapis.com"];

/** The API that a path belongs to, and its title; Cloud Storage's paths name no project. */
const owners: readonly (readonly [path: RegExp, api: string, title: string])[] = [
  // Images are in projects of Google's own.
  [/^\/compute\/v1\/projects\/([^/]+)(?!\/global\/images\/)(?:\/|$)/, "compute", "Compute Engine API"],
  [/^\/v1\/projects\/([^/]+)\/secrets\b/, "secretmanager", "Secret Manager API"],
  [/^\/v1\/projects\/([^/]+)\/(?:serviceAccounts|roles)\b/, "iam", "Identity and Access Management (IAM) API"],
  [/^\/v1\/projects\/([^/:]+)(?::[A-Za-z]+)?$/, "cloudresourcemanager", "Cloud Resource Manager API"],
  [/^\/v2\/projects\/([^/]+)\/policies\b/, "orgpolicy", "Organization Policy API"],
];

/** Names of the APIs that are on in a project, such as `compute.googleapis.com`. */
export function enabledServices(store: Store, project: string): readonly string[] {
  const names = store.newProjects ? initial : [...initial, ...others];
  const enabled = store.services.get(project) ?? [];
  return [...new Set([...names.map((name) => `${name}.googleapis.com`), ...enabled])].sort();
}

/** Switches APIs on; 403 for one that Google does not have, 400 if billing is missing. */
export function enableServices(store: Store, project: string, names: readonly string[]): void {
  const known = [...initial, ...others, "cloudquotas", "orgpolicy"].map((name) => `${name}.googleapis.com`);
  const strange = names.find((name) => !known.includes(name));
  if (strange !== undefined)
    throw new CloudError(403, "forbidden", `Not found or permission denied for service(s): ${strange}.`);
  const paid = names.filter((name) => billed.includes(name));
  if (paid.length > 0 && store.projects.get(project)?.billingAccount === null) {
    const message = `Billing account for project '${projectNumber}' is not found. Billing must be enabled for activation of service(s) '${paid}' to proceed.`;
    throw new CloudError(400, "failedPrecondition", message, "FAILED_PRECONDITION");
  }
  const compute = "compute.googleapis.com";
  if (names.includes(compute) && !enabledServices(store, project).includes(compute)) setUpCompute(store, project);
  store.services.set(project, [...(store.services.get(project) ?? []), ...names]);
}

/** Does what Google does when Compute Engine is first enabled: makes the network, and its default service account an Editor. */
function setUpCompute(store: Store, project: string): void {
  if (isEnforced(store, project, "compute.skipDefaultNetworkCreation"))
    store.projects.set(project, { ...store.projects.get(project), skippedNetwork: true });
  const { bindings = [] } = store.policies.get(`projects/${project}`) ?? {};
  const members = [`serviceAccount:${projectNumber}-compute@developer.gserviceaccount.com`];
  store.policies.set(`projects/${project}`, { bindings: [...bindings, { role: "roles/editor", members }] });
}

/** Refuses a call of an API that is off in its project, in Google's words. */
export function requireService(store: Store, path: string): void {
  for (const [pattern, api, title] of owners) {
    const [, project] = pattern.exec(path) ?? [];
    if (project === undefined) continue;
    const name = `${api}.googleapis.com`;
    if (enabledServices(store, project).includes(name)) return;
    const url = `https://console.developers.google.com/apis/api/${name}/overview?project=${project}`;
    throw new CloudError(
      403,
      "accessNotConfigured",
      `${title} has not been used in project ${project} before or it is disabled. Enable it by visiting ${url} then retry. If you enabled this API recently, wait a few minutes for the action to propagate to our systems and retry.`,
    );
  }
}
