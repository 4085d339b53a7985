import { computeMethods } from "./compute-methods.ts";
import { instanceMethods } from "./instance-methods.ts";
import type { Needs } from "./needs.ts";

const others = {
  "cloudbilling.projects.updateBillingInfo": [
    "billing.resourceAssociations.create",
    "resourcemanager.projects.createBillingAssignment",
  ],
  "cloudresourcemanager.operations.get": [],
  "cloudresourcemanager.projects.create": ["resourcemanager.projects.create"],
  "cloudresourcemanager.projects.get": ["resourcemanager.projects.get"],
  "cloudresourcemanager.projects.getEffectiveOrgPolicy": ["orgpolicy.policy.get"],
  "cloudresourcemanager.projects.getIamPolicy": ["resourcemanager.projects.getIamPolicy"],
  "cloudresourcemanager.projects.setIamPolicy": ["resourcemanager.projects.setIamPolicy"],
  "cloudresourcemanager.projects.setOrgPolicy": ["orgpolicy.policy.set"],
  "cloudresourcemanager.projects.testIamPermissions": [],
  "iam.permissions.queryTestablePermissions": [],
  "iam.projects.locations.workloadIdentityPools.create": ["iam.workloadIdentityPools.create"],
  "iam.projects.locations.workloadIdentityPools.providers.create": ["iam.workloadIdentityPoolProviders.create"],
  "iam.projects.locations.workloadIdentityPools.providers.patch": ["iam.workloadIdentityPoolProviders.update"],
  "iam.projects.roles.create": ["iam.roles.create"],
  "iam.projects.roles.get": ["iam.roles.get"],
  "iam.projects.roles.patch": ["iam.roles.update"],
  "iam.projects.serviceAccounts.create": ["iam.serviceAccounts.create"],
  "iam.projects.serviceAccounts.delete": ["iam.serviceAccounts.delete"],
  "iam.projects.serviceAccounts.get": ["iam.serviceAccounts.get"],
  "iam.projects.serviceAccounts.getIamPolicy": ["iam.serviceAccounts.getIamPolicy"],
  "iam.projects.serviceAccounts.setIamPolicy": ["iam.serviceAccounts.setIamPolicy"],
  "iam.projects.serviceAccounts.patch": ["iam.serviceAccounts.update"],
  "orgpolicy.projects.policies.create": ["orgpolicy.policies.create"],
  "orgpolicy.projects.policies.get": ["orgpolicy.policy.get"],
  "orgpolicy.projects.policies.patch": ["orgpolicy.policies.update"],
  "secretmanager.projects.secrets.addVersion": ["secretmanager.versions.add"],
  "secretmanager.projects.secrets.create": ["secretmanager.secrets.create"],
  "secretmanager.projects.secrets.delete": ["secretmanager.secrets.delete"],
  "secretmanager.projects.secrets.get": ["secretmanager.secrets.get"],
  "secretmanager.projects.secrets.getIamPolicy": ["secretmanager.secrets.getIamPolicy"],
  "secretmanager.projects.secrets.list": ["secretmanager.secrets.list"],
  "secretmanager.projects.secrets.patch": ["secretmanager.secrets.update"],
  "secretmanager.projects.secrets.setIamPolicy": ["secretmanager.secrets.setIamPolicy"],
  "secretmanager.projects.secrets.versions.access": ["secretmanager.versions.access"],
  "secretmanager.projects.secrets.versions.get": ["secretmanager.versions.get"],
  "secretmanager.projects.secrets.versions.list": ["secretmanager.versions.list"],
  "serviceusage.services.batchEnable": ["serviceusage.services.enable"],
  "serviceusage.services.enable": ["serviceusage.services.enable"],
  "serviceusage.services.list": ["serviceusage.services.list"],
  "storage.buckets.get": ["storage.buckets.get"],
  "storage.buckets.getIamPolicy": ["storage.buckets.getIamPolicy"],
  "storage.buckets.insert": ["storage.buckets.create"],
  "storage.buckets.patch": ["storage.buckets.update"],
  "storage.buckets.setIamPolicy": ["storage.buckets.setIamPolicy"],
  "storage.buckets.testIamPermissions": [],
  "storage.objects.delete": ["storage.objects.delete"],
  "storage.objects.get": ["storage.objects.get"],
  "storage.objects.insert": ["storage.objects.create", ["storage.objects.delete", "generation"]],
  "storage.objects.list": ["storage.objects.list"],
} as const satisfies Readonly<Record<string, Needs>>;

const methods = { ...computeMethods, ...instanceMethods, ...others };

/** A method that the local cloud answers, by its ID in Google's discovery documents. */
export type MethodId = keyof typeof methods;

/** All methods that the local cloud answers, with the permissions that they need. */
export const methodNeeds: Readonly<Record<MethodId, Needs>> = methods;
