import type { DetailedStep } from "../../plan/plan.ts";
import { traits } from "../../plan/step.ts";
import { allInstances } from "../../topology/fleet.ts";
import type { Topology } from "../../topology/topology.ts";
import { groupBy } from "../group-by.ts";
import type { Stake } from "./kind.ts";

/** What clients of the endpoint notice, with the steps in which they do. */
export function interruptions(steps: readonly DetailedStep[]): readonly Stake[] {
  const noticed = steps.filter(({ endpoint }) => endpoint.interruption !== "none");
  const alike = groupBy(noticed, ({ endpoint }) => `${endpoint.interruption} ${endpoint.reason}`);
  return [...alike.values()].flatMap((group): Stake[] => {
    const [first] = group;
    if (first === undefined) return [];
    const { interruption, reason } = first.endpoint;
    const [kind, what] = interruption === "outage" ? (["outage", "Outage"] as const) : brief;
    const when = group.length === 1 ? `step ${first.id}` : `steps ${group.map(({ id }) => id).join(", ")}`;
    return [{ kind, text: `${what} in ${when}${reason === "" ? "" : `: ${reason}`}` }];
  });
}

const brief = ["interruption", "Brief interruption"] as const;

/** Replicas that run and are restarted while others serve; a restart that clients notice is an interruption already. */
export function restarts(steps: readonly DetailedStep[]): readonly Stake[] {
  const restarting = steps.filter(
    (step) =>
      traits(step).restarts &&
      step.endpoint.interruption === "none" &&
      step.before !== null &&
      allInstances(step.before).some(({ name, running }) => running && name === step.subject),
  );
  if (restarting.length === 0) return [];
  const subjects = [...new Set(restarting.map(({ subject }) => subject))];
  const names = subjects.join(", ");
  const order = subjects.length === 1 ? "" : ", one after another";
  const isTight = restarting.some(({ etcd }) => etcd.before.tolerates < 2);
  return [{ kind: "restart", text: `Restarts ${names}${order}${isTight ? "; meanwhile, no other may fail" : ""}` }];
}

/** Steps that set back what somebody has changed on purpose, perhaps. */
export function revertedDrift(steps: readonly DetailedStep[]): readonly Stake[] {
  const reverting = steps.find((step) => traits(step).reverts);
  return reverting === undefined
    ? []
    : [{ kind: "drift", text: `Reverts changes made outside Quorate (step ${reverting.id})` }];
}

/** Replicas that stay and can be deleted by mistake afterwards. */
export function liftedProtection(from: Topology, to: Topology): readonly Stake[] {
  const isProtected = (topology: Topology, name: string) =>
    allInstances(topology).some((instance) => instance.name === name && instance.deletionProtection);
  const lifted = allInstances(to).filter(({ name }) => isProtected(from, name) && !isProtected(to, name));
  if (lifted.length === 0) return [];
  const whose = lifted.length === allInstances(to).length ? "" : ` of ${lifted.map(({ name }) => name).join(", ")}`;
  return [{ kind: "protection", text: `Turns off deletion protection${whose}` }];
}
