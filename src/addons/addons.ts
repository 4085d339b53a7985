import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import type { AddOn } from "./addon.ts";
import { cloudControllerManager } from "./cloud-controller-manager/cloud-controller-manager.ts";
import { clusterAutoscaler } from "./cluster-autoscaler/cluster-autoscaler.ts";
import { coredns } from "./coredns/coredns.ts";
import { flannel } from "./flannel/flannel.ts";
import { metricsServer } from "./metrics-server/metrics-server.ts";
import { persistentDisk } from "./persistent-disk/persistent-disk.ts";
import { workers } from "./workers/workers.ts";

const addOns = {
  flannel,
  coredns,
  "metrics-server": metricsServer,
  workers,
  "cloud-controller-manager": cloudControllerManager,
  "persistent-disk": persistentDisk,
  "cluster-autoscaler": clusterAutoscaler,
} satisfies Record<string, AddOn>;

/** The images of all add-ons, each as `NAME:TAG@DIGEST`. */
export const addOnImages: readonly string[] = Object.values(addOns).flatMap(({ images = [] }) => images);

/**
 * What replicas must keep in the cluster, as JSON that people can compare: the manifests of each add-on that the
 * file asks for, by its name. Undefined where it asks for none.
 */
export function addOnManifests(spec: ClusterSpec): string | undefined {
  const wanted = Object.entries<AddOn>(addOns).filter(([, { isWanted }]) => isWanted(spec));
  if (wanted.length === 0) return undefined;
  return JSON.stringify(Object.fromEntries(wanted.map(([name, { manifests }]) => [name, manifests(spec)])), null, 1);
}
