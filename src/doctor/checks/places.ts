import type { ClusterSpec } from "../../cluster/cluster-spec.ts";
import { desiredTopology } from "../../topology/desired.ts";
import type { Answers, CapacityAnswers } from "../answers.ts";
import { type Finding, missing, ok, unknown } from "../finding.ts";
import { type Machines, machinesOf, placeOf } from "../machines.ts";
import type { Subject } from "../subject.ts";

/** Checks that the zones of the file exist and have the machine types of its instances and pools. */
export function places({ spec, file }: Subject, answers: Answers): readonly Finding[] {
  const { zones } = answers;
  const machines = machinesOf(desiredTopology(spec, ""));
  if ("refused" in zones) return [unknown("zones and machine types", zones.refused)];
  if (zones.value.length === 0)
    return [missing("region", `${spec.region} does not exist. Correct spec.region in ${file}`)];
  const strange = unique(machines.map(({ zone }) => zone)).filter((zone) => !zones.value.includes(zone));
  if (strange.length > 0) {
    const says = `${spec.region} has no ${strange.join(" and no ")}. Correct ${file}. Available zones: ${zones.value.join(", ")}`;
    return [missing("zones", says)];
  }
  const findings = machineTypeFindings(spec, file, machines, answers);
  if (findings.length === 0) return [ok("zones and machine types", `all exist in ${spec.region}`)];
  return findings.some(({ state }) => state === "missing") ? findings : [ok("zones", "all exist"), ...findings];
}

/** Returns what is missing or unknown about the types of these machines in their zones. */
export function machineTypeFindings(
  { project }: ClusterSpec,
  file: string,
  machines: readonly Machines[],
  { machineTypes }: CapacityAnswers,
): readonly Finding[] {
  const unasked = { refused: { reason: "no question was sent", apiOff: false } };
  const answered = machines.map((each) => ({ ...each, answer: machineTypes[placeOf(each)] ?? unasked }));
  const unknowns = answered
    .flatMap(({ answer }) => ("refused" in answer ? [unknown("machine types", answer.refused)] : []))
    .slice(0, 1);
  const without = answered.filter(({ answer }) => "value" in answer && answer.value === undefined);
  if (without.length === 0) return unknowns;
  const named = unique(without.map(({ zone, machineType }) => `${machineType} in ${zone}`)).join(", no ");
  const list = `gcloud compute machine-types list --project=${project} --zones=${unique(machines.map(({ zone }) => zone)).join(",")}`;
  return [
    missing("machine types", `there is no ${named}. Choose one from the list, and write it into ${file}`, [list]),
    ...unknowns,
  ];
}

function unique(values: readonly string[]): readonly string[] {
  return [...new Set(values)];
}
