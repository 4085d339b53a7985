import { metadataKey } from "../../topology/names.ts";
import type { Machine } from "../driver.ts";
import type { SimulatedReplica, World } from "./world.ts";

/** Returns the round of defragmentation in an instance's metadata; 0 if there is none. */
export function roundOf({ metadata }: Machine): number {
  return Number(metadata[metadataKey.defragmentation] ?? 0);
}

/** Pauses a member whose round has changed. Meanwhile it neither votes nor serves, as during a restart. */
export function defragment(world: World, machine: Machine): void {
  const replica = world.replicas.get(machine.id);
  const round = roundOf(machine);
  if (replica === undefined || round === (replica.defragmentation?.round ?? 0)) return;
  const begun = round > 0 && replica.phase === "running";
  world.replicas.set(machine.id, { ...replica, defragmentation: { round, begun } });
  if (begun) world.enter(machine, "restarting");
}

export function defragmentationReport({ defragmentation, phase }: SimulatedReplica) {
  const round = defragmentation?.begun ? defragmentation.round : null;
  return { round, running: round !== null && phase === "restarting", error: null };
}
