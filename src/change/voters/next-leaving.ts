import type { Fleet } from "../../topology/fleet.ts";
import type { Instance } from "../../topology/topology.ts";
import { isHealthy } from "../health.ts";
import { has, leaving, type Situation } from "../situation.ts";
import { countIn } from "./add-replica.ts";

/**
 * Unhealthy replicas first; then those that are recreated, while most others are there; then one of the zone with the most
 * replicas; the last by name.
 */
export function nextLeaving(situation: Situation, fleet: Fleet): Instance | undefined {
  const { current, target, health } = situation;
  const rank = (replica: Instance) => [
    isHealthy(health, replica.name, fleet.of(current)) ? 1 : 0,
    has(target, fleet, replica.name) ? 0 : 1,
    -countIn(current, fleet, replica.zone),
  ];
  const compare = (a: number[], b: number[]) => a.reduce((order, value, at) => order || value - (b[at] ?? 0), 0);
  return leaving(situation, fleet)
    .toReversed()
    .toSorted((a, b) => compare(rank(a), rank(b)))[0];
}
