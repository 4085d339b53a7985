import type { Fleet } from "../../topology/fleet.ts";
import type { Instance } from "../../topology/topology.ts";
import { controlPlaneVersion, isUpgrade, kubeletVersion, withVersions } from "../../topology/upgrade/versions.ts";

/**
 * Returns an instance with the control plane and the etcd that a restart gives it. One that is stopped starts without an upgrade,
 * because the cluster may need it at once. It does go back: the new version may be why it is down.
 */
export function withRestartedVersions(instance: Instance, wanted: Instance, fleet: Fleet): Instance {
  if (!instance.running && !isUpgrade(wanted, instance)) return instance;
  const changed = fleet.serves ? withVersions(instance, wanted, kubeletVersion(instance)) : instance;
  return wanted.etcdVersion === undefined ? changed : { ...changed, etcdVersion: wanted.etcdVersion };
}

/** Returns a restart's change of version, such as "Upgrade etcd on prod-b to 3.7.5"; undefined if it has none. */
export function versionTitle(was: Instance, is: Instance, fleet: Fleet): string | undefined {
  const verb = isUpgrade(was, is) ? "Upgrade" : "Roll back";
  if (was.etcdVersion !== is.etcdVersion) return `${verb} etcd on ${was.name} to ${is.etcdVersion}`;
  if (!fleet.serves || controlPlaneVersion(was) === controlPlaneVersion(is)) return undefined;
  if (was.kubernetesVersion === is.kubernetesVersion && is.emulatedVersion === undefined)
    return `End the emulation on ${was.name}`;
  return `${verb} the control plane of ${was.name} to ${controlPlaneVersion(is)}`;
}
