import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { accountEmail } from "../cluster/file/names.ts";
import { identities, type Role } from "./permissions.ts";

/** What is looked at: a cluster that is to be, and who is to plan or apply it. */
export interface Subject {
  readonly spec: ClusterSpec;
  /** The cluster file, by its path. */
  readonly file: string;
  readonly role: Role;
  /** Whether a workflow does it, with the service account of docs/getting-started-gcp.md; otherwise whoever runs this. */
  readonly workflow: boolean;
  /** Whether the commands of all grants are asked for, also of add-ons that are on. */
  readonly allGrants?: boolean;
}

/** Who gets a role, as IAM names it. For a person the shell completes it. */
export function memberOf({ spec, role, workflow }: Subject): string {
  return workflow
    ? `serviceAccount:${accountEmail(identities[role].account, spec.project)}`
    : "user:$(gcloud config get account)";
}
