import { minorOf } from "../../cluster/releases/releases.ts";
import type { Health } from "../../plan/health.ts";
import { hasLegacyAgent } from "../../topology/agent.ts";
import { allInstances, type Fleet } from "../../topology/fleet.ts";
import type { Instance, Topology } from "../../topology/topology.ts";
import { controlPlaneVersion, isUpgrade, kubeletVersion, withVersions } from "../../topology/upgrade/versions.ts";
import { isHealthy } from "../health.ts";
import { find } from "../situation.ts";
import { oldestEtcd } from "../voters/etcd-version.ts";

/**
 * Returns a wanted instance with the versions that it is to have by now. A new one joins with versions that are known to work, and
 * is upgraded afterwards. `etcd`: the file's version; without one, each member keeps its own.
 */
export function versionsByNow(
  current: Topology,
  health: Health,
  fleet: Fleet,
  wanted: Instance,
  etcd: string | undefined,
): Instance {
  const there = find(current, fleet, wanted.name);
  const all = allInstances(current);
  const peers = [...fleet.of(current), ...(there ? [{ ...wanted, etcdVersion: etcd ?? there.etcdVersion ?? "" }] : [])];
  // Upgrades wait for agents that can do them (R20), for the end of a restore, and for the replacement of an instance that may be stuck.
  const waits =
    current.restore !== undefined ||
    all.some((each) => hasLegacyAgent(each, wanted.startupScript)) ||
    fleet.of(current).some((each) => each.markedForReplacement === true && isAhead(each, peers));
  const model = there === undefined ? workingModel(fleet.of(current), health, wanted) : waits ? there : wanted;
  const versioned = withVersions(wanted, model, kubeletVersion(model));
  if (wanted.etcdVersion === undefined) return versioned;
  const oldest = oldestEtcd(current) ?? wanted.etcdVersion;
  // A restored backup may be of a newer etcd than the file names.
  const asked = waits || etcd === undefined || minorOf(etcd) < minorOf(oldest) ? undefined : etcd;
  return { ...versioned, etcdVersion: there === undefined ? oldest : (asked ?? there.etcdVersion ?? oldest) };
}

/** True until all replicas have their kubelets' minor. Add-ons wait for that, because they reach every API server (R15). */
export function changesMinor({ replicas }: Topology, { replicas: [wanted] }: Topology): boolean {
  const minor = (replica: Instance) => minorOf(kubeletVersion(replica));
  return wanted !== undefined && replicas.some((replica) => minor(replica) !== minor(wanted));
}

/** True if an instance has a newer control plane or etcd than some of these, and none has a newer one. */
export function isAhead(instance: Instance, others: readonly Instance[]): boolean {
  return others.some((other) => isUpgrade(other, instance)) && !others.some((other) => isUpgrade(instance, other));
}

/** Returns the healthy instance that is nearest to the wanted versions. */
function workingModel(instances: readonly Instance[], health: Health, wanted: Instance): Instance {
  const distance = (each: Instance) =>
    4 * Number(!isHealthy(health, each.name, instances)) +
    2 * Number(controlPlaneVersion(each) !== controlPlaneVersion(wanted)) +
    Number(kubeletVersion(each) !== kubeletVersion(wanted));
  return instances.toSorted((a, b) => distance(a) - distance(b))[0] ?? wanted;
}
