import { addressMover } from "../../topology/names.ts";
import type { Answers } from "../answers.ts";
import { type Finding, missing, ok, unknown } from "../finding.ts";
import { createAddressMover } from "../gcloud.ts";
import type { Subject } from "../subject.ts";

const about = "role for the virtual IP";

/** There is the role by which replicas move a virtual IP. */
export function addressMoverRole({ spec }: Subject, { addressMover: role }: Answers): readonly Finding[] {
  if (role === undefined) return [];
  if ("refused" in role) return [unknown(about, role.refused)];
  const has = addressMover.permissions.every((each) => role.value?.includes(each));
  if (has) return [ok(about, `${addressMover.id} exists`)];
  const says = `${addressMover.id} does not exist. Terraform grants it to the replicas, for their own instances only`;
  return [missing(about, says, [createAddressMover(spec.project)])];
}
