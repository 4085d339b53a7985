import { granteesOf } from "../../cluster/grants.ts";
import type { Answers } from "../answers.ts";
import { neededApis } from "../apis.ts";
import { type Finding, missing, ok, unknown } from "../finding.ts";
import { enableApis } from "../gcloud.ts";
import type { Subject } from "../subject.ts";

const subject = "APIs";

/** The APIs are on. */
export function apis({ spec, workflow }: Subject, { apis }: Answers): readonly Finding[] {
  const needed = neededApis(workflow || granteesOf(spec).length > 0);
  const command = (names: readonly string[]) => [enableApis(spec.project, names)];
  if ("refused" in apis) return [unknown(subject, apis.refused, command(needed))];
  const off = needed.filter((name) => !apis.value.includes(name));
  if (off.length === 0) return [ok(subject, `all ${needed.length} are enabled`)];
  const names = off.map((name) => name.replace(".googleapis.com", "")).join(", ");
  return [missing(subject, `disabled: ${names}. Enabling them takes a few minutes`, command(off))];
}
