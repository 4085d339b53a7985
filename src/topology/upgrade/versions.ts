import { compareVersions, minorOf } from "../../cluster/releases/releases.ts";
import { instancesOf } from "../fleet.ts";
import type { Instance, Topology } from "../topology.ts";

/** An instance's version of each component that it runs, as its agent reports them (`quorate/upgrade`). */
export interface Versions {
  /** Such as `1.37.3` or `1.37.3 emulating 1.36`. */
  readonly controlPlane?: string;
  readonly kubelet: string;
  readonly etcd?: string;
}

export type Component = keyof Versions;

type Versioned = Pick<Instance, "kubernetesVersion" | "emulatedVersion" | "kubeletVersion">;

/** Returns the versions in an instance's metadata. `serves`: whether it runs a control plane. */
export function versionsOf(instance: Versioned & Pick<Instance, "etcdVersion">, serves: boolean): Versions {
  return {
    ...(serves && { controlPlane: controlPlaneVersion(instance) }),
    kubelet: kubeletVersion(instance),
    ...(instance.etcdVersion !== undefined && { etcd: instance.etcdVersion }),
  };
}

/** Returns the versions in the metadata of the instance with this name. */
export function announcedVersions(topology: Topology | undefined, name: string): Versions | undefined {
  const found = topology && instancesOf(topology).find(({ instance }) => instance.name === name);
  return found && versionsOf(found.instance, found.fleet.serves);
}

export function controlPlaneVersion({ kubernetesVersion, emulatedVersion }: Versioned): string {
  return emulatedVersion === undefined ? kubernetesVersion : `${kubernetesVersion} emulating ${emulatedVersion}`;
}

export function kubeletVersion(instance: Versioned): string {
  return instance.kubeletVersion ?? instance.kubernetesVersion;
}

/** True if the kubelet takes another minor. It then computes other UIDs for static pods, and kills the running ones within 2 s. */
export function restartsStaticPods(from: Versioned, to: Versioned): boolean {
  return minorOf(kubeletVersion(from)) !== minorOf(kubeletVersion(to));
}

/** Returns the version whose APIs a control plane serves and whose formats it stores. */
export function effectiveVersion(instance: Versioned): string {
  return instance.emulatedVersion ?? instance.kubernetesVersion;
}

/** True if a control plane moves to older binaries, or starts to emulate. */
function isRollback(from: Versioned, to: Versioned): boolean {
  const order = compareVersions(to.kubernetesVersion, from.kubernetesVersion);
  return order < 0 || (order === 0 && from.emulatedVersion === undefined && to.emulatedVersion !== undefined);
}

/** True if an instance moves to a newer control plane or etcd, or stops emulating. */
export function isUpgrade(from: Instance, to: Instance): boolean {
  return isRollback(to, from) || compareVersions(to.etcdVersion ?? "", from.etcdVersion ?? "") > 0;
}

/** Returns the instance with the control plane of `model`, and with this kubelet. */
export function withVersions(
  { emulatedVersion: _, kubeletVersion: __, ...instance }: Instance,
  { kubernetesVersion, emulatedVersion }: Versioned,
  kubelet: string,
): Instance {
  return {
    ...instance,
    kubernetesVersion,
    ...(emulatedVersion !== undefined && { emulatedVersion }),
    ...(kubelet !== kubernetesVersion && { kubeletVersion: kubelet }),
  };
}
