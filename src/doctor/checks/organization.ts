import type { Answers, Policy } from "../answers.ts";
import { type Constraint, constraints } from "../constraints.ts";
import { type Finding, missing, ok, unknown } from "../finding.ts";
import { enableApis, resetPolicy } from "../gcloud.ts";
import type { Subject } from "../subject.ts";

const about = "organization policies";

/** No policy of the organization stops the cluster. */
export function organization({ spec }: Subject, { policies }: Answers): readonly Finding[] {
  const findings: Finding[] = [];
  for (const [name, constraint] of Object.entries(constraints)) {
    const answer = policies[name];
    if (answer === undefined) continue;
    // Who may not ask for one may ask for none.
    if ("refused" in answer) return [unknown(about, answer.refused)];
    const needs = constraint.needs?.(spec);
    const allowed = needs === undefined ? !answer.value.enforced : allowsAll(answer.value, needs);
    if (allowed === true) continue;
    findings.push(
      allowed === undefined
        ? unsure(name, constraint)
        : missing("organization policy", sentence(name, constraint), [
            enableApis(spec.project, ["orgpolicy.googleapis.com"]),
            resetPolicy(spec.project, name),
          ]),
    );
  }
  return findings.length > 0 ? findings : [ok(about, "none blocks the cluster")];
}

function sentence(name: string, { stops, instead }: Constraint): string {
  const otherwise = instead === undefined ? "" : `, or ${instead}`;
  return `${name} is enforced, so ${stops}. Ask an organization administrator to run these commands${otherwise}`;
}

/** The policy allows groups of values, such as all locations of a continent, and only Google knows what is in them. */
function unsure(name: string, { stops }: Constraint): Finding {
  const reason = `${name} allows only some values. If they leave out the cluster's, ${stops}`;
  return { state: "unknown", subject: "organization policy", says: reason, commands: [] };
}

/** Undefined where it cannot be known. */
function allowsAll(policy: Policy, needs: readonly (readonly string[])[]): boolean | undefined {
  const each = needs.map((names) => allows(policy, names));
  return each.includes(false) ? false : each.includes(undefined) ? undefined : true;
}

/** A policy that lists what is allowed forbids whatever it does not name. */
function allows({ denyAll, allowed, denied }: Policy, names: readonly string[]): boolean | undefined {
  const named = (list: readonly string[]) => list.some((value) => names.includes(value));
  if (denyAll || named(denied)) return false;
  if (allowed.length === 0 || named(allowed)) return true;
  return allowed.some((value) => /^(?:in|under):/.test(value)) ? undefined : false;
}
