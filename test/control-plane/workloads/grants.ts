import type { Finding } from "../../../src/doctor/finding.ts";
import { runGrants } from "../../kit/gcloud/gcloud-shell.ts";
import type { ControlPlaneLab } from "../control-plane-lab.ts";

/** Returns the commands that `doctor` prints for the rights of add-ons. */
export async function missingGrants(lab: ControlPlaneLab): Promise<string[]> {
  const [{ findings }] = JSON.parse((await lab.bench.quorate(["doctor", "cluster.yaml", "--format=json"])).stdout);
  return findings.flatMap(({ subject, commands }: Finding) => (/^(role for|grants)/.test(subject) ? commands : []));
}

/** Runs those commands with the real gcloud, and then these. */
export async function grantRights(lab: ControlPlaneLab, ...more: readonly string[]): Promise<void> {
  const keys = await lab.clients.kubectl("get", "--raw", "/openid/v1/jwks");
  await runGrants(lab.bench.cloud, [...(await missingGrants(lab)), ...more], keys);
}
