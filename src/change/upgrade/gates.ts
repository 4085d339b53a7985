import { compareVersions, minorOf } from "../../cluster/releases/releases.ts";
import type { Gate } from "../../plan/gate.ts";
import type { Health } from "../../plan/health.ts";
import { allInstances, fleetWith } from "../../topology/fleet.ts";
import type { Instance, Topology } from "../../topology/topology.ts";
import { controlPlaneVersion, isUpgrade, kubeletVersion, restartsStaticPods } from "../../topology/upgrade/versions.ts";
import { isHealthy } from "../health.ts";
import { find } from "../situation.ts";

/**
 * Returns the gates of a step that changes a version of its subject. The other instances must run their versions first: an interrupted
 * run may have left one that is about to restart, and a version that fails must stop only one. Only the way forward needs a backup (R14).
 */
export function versionGates(subject: string, before: Topology, after: Topology, health: Health): Gate[] {
  const fleet = fleetWith(before, subject);
  const [was, is] = [find(before, fleet, subject), find(after, fleet, subject)];
  if (was === undefined || is === undefined) return [];
  const restarts =
    was.etcdVersion !== is.etcdVersion || (fleet.serves && controlPlaneVersion(was) !== controlPlaneVersion(is));
  const kubelet = compareVersions(kubeletVersion(is), kubeletVersion(was));
  if (!restarts && kubelet === 0) return [];
  const runs =
    (when: Gate["when"]) =>
    ({ name }: Instance): Gate => ({ when, check: "versions-run", subject: name });
  const all = allInstances(before);
  const isUp = ({ name }: Instance) => isHealthy(health, name, all);
  // An older kubelet is always safe. A newer one follows all control planes, its own too (R15).
  if (!restarts) {
    const first = [...(kubelet > 0 ? before.replicas : []), ...(restartsStaticPods(was, is) ? fleet.of(before) : [])];
    return [...first.filter(isUp).map(runs("before")), runs("after")(is)];
  }
  // The subject itself may be stuck, so it only has to finish its last upgrade before it takes another minor.
  const takesMinor = minorOf(is.kubernetesVersion) > minorOf(was.kubernetesVersion);
  const others = fleet.of(before).filter(({ name }) => name !== subject || takesMinor);
  const ahead = isUpgrade(was, is) ? others.filter((other) => isUpgrade(was, other)) : [];
  const awaited = others.filter((other) => isUp(other) || (ahead.includes(other) && !ahead.some(isUp)));
  const needsBackup = isUpgrade(was, is) && all.some(({ backup }) => backup !== undefined);
  return [
    ...(needsBackup ? [{ when: "before", check: "backup-recent", subject: before.settings.name } as const] : []),
    ...(was.running ? awaited.map(runs("before")) : []),
    runs("after")(is),
  ];
}
