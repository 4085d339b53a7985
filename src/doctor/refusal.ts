import { enableApis, resetPolicy } from "./gcloud.ts";

/** Why Google refuses a call of any identity: something of the project or its organization has to change first. */
export interface ProjectRefusal {
  readonly kind: "api-disabled" | "organization-policy";
  /** One or two sentences, with the command where the message names what it is about. */
  readonly remedy: string;
}

const apiOff = /accessNotConfigured|SERVICE_DISABLED|has not been used in project|API .{0,40}is not enabled/i;
const policy =
  /\bconstraints\/[\w.]+|violates? (?:an? )?(?:organization|org) policy|denied by org policy|creation is not allowed on this project/i;
const projectName = /\bprojects\/([a-z0-9-]+)|\bproject=([a-z0-9-]+)|\bproject ([0-9]+)|\bfor project ([a-z0-9-]+)/;

/**
 * Tells from the text of a refusal whether the project or its organization is the reason; undefined for any other one.
 * Only names of the expected form get into a command.
 */
export function projectRefusal(text: string): ProjectRefusal | undefined {
  const project = projectName
    .exec(text)
    ?.slice(1)
    .find((name) => name !== undefined);
  if (apiOff.test(text)) {
    const [api] = /\b[a-z]+\.googleapis\.com\b/.exec(text) ?? [];
    const command = api && project ? ` with \`${enableApis(project, [api])}\`` : "";
    const remedy = `Enable the API${command}, wait a few minutes, then run the same command again. \`quorate doctor FILE\` names all APIs that are missing.`;
    return { kind: "api-disabled", remedy };
  }
  if (policy.test(text)) {
    const [, constraint] = /\bconstraints\/([a-z]+\.[A-Za-z]+)\b/.exec(text) ?? [];
    const command = constraint && project ? ` with \`${resetPolicy(project, constraint)}\`` : "";
    const remedy = `An organization policy forbids this. An organization administrator can allow it for this project${command}. \`quorate doctor FILE\` names the other policies that block the cluster.`;
    return { kind: "organization-policy", remedy };
  }
  return undefined;
}
