import { execFileSync } from "node:child_process";
import { projectNumber } from "../../../src/local-cloud/identity/project-number.ts";

type Call = (path: string, method: string, body: unknown) => Promise<unknown> | unknown;

/** Bash takes a line apart, and these say what it has made of it. */
const programs = `
kubectl() { echo "$KEYS"; }
gcloud() { if [ "$2" = describe ]; then echo ${projectNumber}; else printf '%s\\0' "$@" "$(cat)"; fi; }`;

/** A stand-in for gcloud: makes the calls of a line by which `doctor` grants add-ons their rights. `keys`: what kubectl prints. */
export async function gcloud(line: string, keys: string, call: Call): Promise<void> {
  const env = { PATH: process.env["PATH"], KEYS: keys };
  const printed = execFileSync("bash", ["--norc", "-c", `${programs}\n${line}`], { env, input: "", encoding: "utf8" });
  const all = printed.split("\0").slice(0, -1);
  const input = all.pop();
  const words = all.filter((word) => !word.startsWith("--"));
  const name = words.pop();
  const flag = (key: string) => all.find((word) => word.startsWith(`--${key}=`))?.slice(key.length + 3) ?? "";
  const project = `/v1/projects/${flag("project") || name}`;
  const pools = `${project}/locations/${flag("location")}/workloadIdentityPools`;
  const providers = `${pools}/${flag("workload-identity-pool")}/providers`;
  const bind = async (resource: string) => {
    const policy = Object(await call(`${resource}:getIamPolicy`, "POST", {}));
    const bindings = [...policy.bindings, { role: flag("role"), members: [flag("member")] }];
    await call(`${resource}:setIamPolicy`, "POST", { policy: { ...policy, bindings } });
  };
  const commands: Readonly<Record<string, () => unknown>> = {
    "iam roles create": () =>
      call(`${project}/roles`, "POST", { roleId: name, role: { includedPermissions: flag("permissions").split(",") } }),
    "iam service-accounts create": () => call(`${project}/serviceAccounts`, "POST", { accountId: name }),
    "iam service-accounts add-iam-policy-binding": () => bind(`${project}/serviceAccounts/${name}`),
    "projects add-iam-policy-binding": () => bind(project),
    "iam workload-identity-pools create": () => call(`${pools}?workloadIdentityPoolId=${name}`, "POST", {}),
    "iam workload-identity-pools providers create-oidc": () =>
      call(`${providers}?workloadIdentityPoolProviderId=${name}`, "POST", {
        attributeMapping: Object.fromEntries([flag("attribute-mapping").split("=")]),
        oidc: { issuerUri: flag("issuer-uri"), allowedAudiences: [flag("allowed-audiences")] },
      }),
    "iam workload-identity-pools providers update-oidc": () =>
      call(`${providers}/${name}?updateMask=oidc.jwksJson`, "PATCH", { oidc: { jwksJson: input } }),
  };
  const command = commands[words.join(" ")];
  if (command === undefined) throw new Error(`nobody knows what this does: ${line}`);
  await command();
}
