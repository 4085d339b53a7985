import type { Fleet } from "../../topology/fleet.ts";
import type { Topology } from "../../topology/topology.ts";
import { endpointSteps } from "../endpoint/endpoint-steps.ts";
import { find, type Proposal, type Situation } from "../situation.ts";

/**
 * Deletes the instance, data disk and address of a name that is no member, and whatever nothing needs after it (R3). From
 * then on no metadata asks for the removal of the name.
 */
export function deleteReplica({ current, target }: Situation, fleet: Fleet, name: string): Proposal {
  const left = fleet.with(
    current,
    fleet.of(current).filter((instance) => instance.name !== name),
  );
  return {
    kind: `delete-${fleet.instance}`,
    subject: name,
    title: titleFor(current, fleet, name),
    before: current,
    after: {
      ...left,
      orphans: current.orphans.filter((orphan) => orphan.name !== name),
      remove: current.remove.filter((removed) => removed !== name),
      endpoint: endpointSteps(current).shrink(left, target),
    },
    endpoint: {
      interruption: "none",
      reason: fleet.serves ? `the ${fleet.noun} no longer gets traffic` : `the ${fleet.noun} is no longer a member`,
    },
  };
}

function titleFor(current: Topology, fleet: Fleet, name: string): string {
  const instance = find(current, fleet, name);
  if (instance !== undefined)
    return `Delete the instance of ${name}${instance.etcdDisk === undefined ? "" : " and its data disk"}`;
  const left = current.orphans.find((orphan) => orphan.name === name);
  return left
    ? `Delete what is left of ${name}: its ${fleet.votes ? "data disk and its address" : "address"}`
    : `Remove the references to ${name}, which no longer exists`;
}
