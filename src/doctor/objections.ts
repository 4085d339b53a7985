import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import type { Objection } from "../cluster/objection.ts";
import type { Topology } from "../topology/topology.ts";
import type { CapacityAnswers, NetworkAnswers } from "./answers.ts";
import { network } from "./checks/network.ts";
import { machineTypeFindings } from "./checks/places.ts";
import { quotaFindings } from "./checks/quotas.ts";
import type { Finding } from "./finding.ts";
import { isSame, type Machines, machinesOf, placeOf } from "./machines.ts";
import { quotaNeeds, usageOf } from "./quota-needs.ts";

/** A plan, as far as the project's limits care. */
export interface Course {
  readonly spec: ClusterSpec;
  readonly observed: Topology | null;
  /** The topology after each step. */
  readonly stages: readonly (Topology | null)[];
}

/** True if some step adds a machine, starts one or changes its type or disks. Other plans need no question to Google. */
export function takesMore({ observed, stages }: Course): boolean {
  const had = machinesOf(observed);
  const size = ({ machineType, disks, stopped }: Machines) => JSON.stringify([machineType, disks, stopped]);
  const isCovered = (each: Machines) =>
    had.some((was) => isSame(was, each) && size(was) === size(each) && was.count >= each.count);
  return stages.some((stage) => !machinesOf(stage).every(isCovered));
}

/** Returns what `quorate doctor` finds about the machine types and quotas that the steps need. */
export function capacityObjections({ spec, observed, stages }: Course, answers: CapacityAnswers): Objection[] {
  const had = machinesOf(observed);
  const staged = stages.map(machinesOf);
  const seen = new Set(had.map(placeOf));
  const ofTypes = staged.flatMap((machines, step) => {
    const fresh = machines.filter((each) => !seen.has(placeOf(each)));
    for (const each of fresh) seen.add(placeOf(each));
    return machineTypeFindings(spec, file, fresh, answers).map((finding) => objection(finding, step));
  });
  // Only a step that takes more of a quota can exceed it: a cluster that is short of nodes may still shrink.
  const needs = staged.map((machines, step) => {
    const growth = usageOf(machines, staged[step - 1] ?? had, answers);
    return [...quotaNeeds(machines, had, answers)].filter(([metric]) => (growth.get(metric) ?? 0) > 0);
  });
  const peaks = new Map(needs.flat().toSorted(([, a], [, b]) => a - b));
  const ofQuotas = [...peaks].flatMap((peak) =>
    quotaFindings(spec, new Map([peak]), answers).map((finding): Objection => {
      const breaks = (need: [string, number]) =>
        need[0] === peak[0] && quotaFindings(spec, new Map([need]), answers).length > 0;
      return {
        ...objection(
          finding,
          Math.max(
            0,
            needs.findLastIndex((all) => all.some(breaks)),
          ),
        ),
        capacity: true,
      };
    }),
  );
  // A question that Google refuses is reported once.
  const all = [...ofTypes, ...ofQuotas];
  const kindOf = ({ problem }: Objection) =>
    problem.code === "Q108" ? problem.message.split(":")[0] : problem.message;
  return all.filter((each, index) => all.findIndex((other) => kindOf(other) === kindOf(each)) === index);
}

/** Returns what `quorate doctor` finds about the network and the addresses of a new cluster. */
export function creationObjections(
  spec: ClusterSpec,
  addresses: number,
  answers: CapacityAnswers & NetworkAnswers,
): Objection[] {
  const ofNetwork = network({ spec, file }, answers)
    .filter(({ state }) => state !== "ok")
    .map((finding): Objection => {
      // Instances may have another way to the internet than a Cloud NAT.
      const isAdvice = finding.subject === "NAT" && spec.network.egress === "existingNat";
      return { ...objection(finding, 0, isAdvice), path: ["spec", "network"] };
    });
  const ofAddresses = quotaFindings(spec, new Map([["STATIC_ADDRESSES", addresses]]), answers);
  return [
    ...ofNetwork,
    ...ofAddresses.filter(({ state }) => state === "missing").map((finding) => objection(finding, 0)),
  ];
}

const file = "the cluster file";

function objection({ state, subject, says, commands }: Finding, step: number, isAdvice = false): Objection {
  if (state === "unknown") {
    const remedy = "Check it yourself, or give this identity what `quorate doctor` finds missing";
    return { step, problem: { code: "Q108", message: `Not checked (${subject}): ${says}`, remedy } };
  }
  const message = `The project cannot take this plan (${subject}): ${says}`;
  const remedy =
    commands.length > 0 ? `Change the file, or run: ${commands.join(" && ")}` : "Correct that, then plan again";
  return { step, problem: { code: isAdvice ? "Q108" : "Q107", message, remedy } };
}
