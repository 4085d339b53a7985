/** APIs that every cluster needs. Resource Manager only says which permissions somebody has. */
const everywhere = ["cloudresourcemanager", "compute", "iam", "secretmanager", "storage"];
/** What turns a token of GitHub's, or of a cluster's, into one of Google's: Workload Identity Federation. */
const federation = ["iamcredentials", "sts"];

/** Names of the APIs that have to be on in the project. */
export function neededApis(federated: boolean): readonly string[] {
  return [...everywhere, ...(federated ? federation : [])].map((name) => `${name}.googleapis.com`);
}
