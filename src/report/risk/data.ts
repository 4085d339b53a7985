import type { DetailedStep } from "../../plan/plan.ts";
import { traits } from "../../plan/step.ts";
import { voting } from "../../topology/fleet.ts";
import type { Topology } from "../../topology/topology.ts";
import type { Stake } from "./kind.ts";

/** Data disks that are deleted while the cluster stays, and where their data is then. */
export function deletedDisks(steps: readonly DetailedStep[], to: Topology): readonly Stake[] {
  const gone = steps.flatMap(({ before, after }) => {
    const left = disksOf(after);
    return disksOf(before).filter((name) => !left.includes(name));
  });
  const names = [...new Set(gone)];
  const replaced = names.filter((name) => to.members.includes(name));
  const removed = names.filter((name) => !to.members.includes(name));
  return [
    ...deletion(replaced, "etcd copies the data from the other members to the new disk"),
    ...deletion(removed, "the other members keep the same data"),
  ];
}

function deletion(names: readonly string[], rest: string): readonly Stake[] {
  if (names.length === 0) return [];
  return [
    { kind: "data", text: `Deletes the data disk${names.length === 1 ? "" : "s"} of ${names.join(", ")}: ${rest}` },
  ];
}

/** Names of instances whose data disk is there, with an instance or without. */
export function disksOf(topology: Topology | null): readonly string[] {
  if (topology === null) return [];
  const orphans = topology.orphans.filter(({ etcdDisk }) => etcdDisk !== undefined);
  const voters = voting(topology).of(topology);
  return [...voters, ...orphans].map(({ name }) => name);
}

/** Volumes that are deleted with the cluster, each by its name. */
export function deletedVolumes(steps: readonly DetailedStep[]): readonly Stake[] {
  const changes = steps.flatMap((step) => (traits(step).deletesVolumes ? step.changes : []));
  const names = changes.map(({ before }) => before?.["description"]).join("; ");
  return changes.length === 0 ? [] : [{ kind: "deletion", text: `Deletes volumes and their data: ${names}` }];
}
