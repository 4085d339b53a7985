import type { Gate } from "../../plan/gate.ts";
import { enrolled, type Fleet } from "../../topology/fleet.ts";
import type { Instance } from "../../topology/topology.ts";
import { controlPlaneVersion } from "../../topology/upgrade/versions.ts";
import { ableOf, find, healthyServers, isIdle, named, type Situation, staying } from "../situation.ts";

/** Whether the API server of an instance that stays is to get other options, or another version. */
export function getsOptions({ target }: Situation, fleet: Fleet, instance: Instance): boolean {
  const wanted = named(target, fleet, instance.name);
  const getsVersion = fleet.serves && controlPlaneVersion(wanted) !== controlPlaneVersion(instance);
  return getsVersion || wanted.apiServer !== instance.apiServer;
}

/**
 * The options that a replica is to have by now. A new one joins with options that are known to work, and gets others afterwards: as
 * a second voter that never became healthy, it could not even be removed.
 */
export function optionsByNow(
  situation: Pick<Situation, "current" | "health">,
  fleet: Fleet,
  wanted: Instance,
): string | undefined {
  const { current } = situation;
  if (!fleet.serves || find(current, fleet, wanted.name) !== undefined) return wanted.apiServer;
  const working = healthyServers(situation, enrolled(current, fleet)).map(
    (name) => named(current, fleet, name).apiServer,
  );
  return working.length === 0 || working.includes(wanted.apiServer) ? wanted.apiServer : working[0];
}

/**
 * Before a replica that serves gets options that others have already, one of these is ready with them. So wrong options stop one API
 * server, however often they are applied.
 */
export function optionsWork(situation: Situation, fleet: Fleet, replica: Instance): Gate[] {
  if (!getsOptions(situation, fleet, replica) || isIdle(situation, replica)) return [];
  const ahead = staying(situation, fleet).filter(
    (name) => !getsOptions(situation, fleet, named(situation.current, fleet, name)),
  );
  const [subject] = ableOf(situation, ahead);
  return subject === undefined ? [] : [{ when: "before", check: "api-ready", subject }];
}
