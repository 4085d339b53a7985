import type { Health, ReplicaHealth } from "../plan/health.ts";
import { instancesOf } from "../topology/fleet.ts";
import type { Topology } from "../topology/topology.ts";
import type { Snapshot } from "./watch.ts";

/** Returns the reports without the alarm NOSPACE, for a plan that ends it: such members still vote and serve reads. */
export function withoutNoSpace(snapshot: Snapshot): Snapshot {
  return new Map(
    [...snapshot].map(([name, report]) => [
      name,
      { ...report, alarms: report.alarms.filter((each) => each !== "NOSPACE") },
    ]),
  );
}

/**
 * Each instance's health as its own fresh report shows it: it votes, its API is ready and takes what the load balancer sends,
 * as far as it is there for that, and nothing raises an alarm.
 */
export function healthOf(topology: Topology, snapshot: Snapshot): NonNullable<Health> {
  return Object.fromEntries(
    instancesOf(topology).map(({ fleet, instance: { name } }): [string, ReplicaHealth] => {
      const report = snapshot.get(name);
      if (report === undefined) return [name, "unknown"];
      const votes = !fleet.votes || report.role === "leader" || report.role === "follower";
      const serves = !fleet.serves || (report.apiReady && report.acceptsEndpoint);
      return [name, votes && serves && report.alarms.length === 0 ? "healthy" : "unhealthy"];
    }),
  );
}
