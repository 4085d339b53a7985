import * as z from "zod";
import { alreadyExists } from "../cloud-error.ts";
import type { Json } from "../compute/collection.ts";
import { parseBody } from "../compute/resource.ts";
import { projectNumber } from "../identity/project-number.ts";
import type { Store } from "../store.ts";

const projectBody = z.looseObject({
  projectId: z.string().regex(/^[a-z][-a-z0-9]{4,28}[a-z0-9]$/, "IDs have 6 to 30 lower case characters."),
});
const billingBody = z.looseObject({
  billingAccountName: z.string().regex(/^billingAccounts\/[0-9A-F]{6}(?:-[0-9A-F]{6}){2}$/, "Not a billing account."),
});

/** Returns what Resource Manager answers for a project. Every project exists, whether or not it was created here. */
export function projectView(project: string): Json {
  return { projectId: project, projectNumber, name: project, lifecycleState: "ACTIVE" };
}

/** Creates a project without a billing account, and returns its ID. Throws CloudError: 400, 409. */
export function createProject(store: Store, body: unknown): string {
  const { projectId } = parseBody(projectBody, body, "project");
  if (store.projects.get(projectId) !== undefined) throw alreadyExists(`projects/${projectId}`);
  store.projects.set(projectId, { billingAccount: null });
  return projectId;
}

/** Returns the finished operation that created a project. Its name holds the project's ID. */
export function creationView(project: string): Json {
  const response = { "@type": "type.googleapis.com/google.cloudresourcemanager.v1.Project", ...projectView(project) };
  return { name: `operations/cp.${project}`, done: true, response };
}

/** Links a project to a billing account. Every account exists. Throws CloudError: 400. */
export function linkBillingAccount(store: Store, project: string, body: unknown): Json {
  const { billingAccountName } = parseBody(billingBody, body, "projectBillingInfo");
  store.projects.set(project, { ...store.projects.get(project), billingAccount: billingAccountName });
  return { name: `projects/${project}/billingInfo`, projectId: project, billingAccountName, billingEnabled: true };
}
