import { grants } from "../../cluster/grants.ts";
import type { AddOn, Manifest } from "../addon.ts";
import { controller } from "./controller.ts";
import { driverName, images } from "./driver.ts";
import { nodePlugin } from "./node-plugin.ts";
import { snapshots } from "./snapshots.ts";

const apiVersion = "storage.k8s.io/v1";

/** PersistentVolumes on persistent disks (C7): Google's CSI driver, and storage classes. */
export const persistentDisk: AddOn = {
  images: Object.values(images),
  isWanted: grants["persistent-disk"].isWanted,
  manifests: (spec) => [
    { apiVersion, kind: "CSIDriver", metadata: { name: driverName }, spec: { attachRequired: true } },
    ...controller(spec),
    ...nodePlugin,
    storageClass(
      { name: "balanced", annotations: { "storageclass.kubernetes.io/is-default-class": "true" } },
      { type: "pd-balanced" },
    ),
    storageClass({ name: "ssd" }, { type: "pd-ssd" }),
    // Without force, GCE does not take a disk from an instance whose zone is down.
    storageClass(
      { name: "regional" },
      { type: "pd-balanced", "replication-type": "regional-pd", "availability-class": "regional-hard-failover" },
    ),
    ...(spec.addons.volumeSnapshots ? snapshots : []),
  ],
};

function storageClass(metadata: Manifest["metadata"], parameters: Readonly<Record<string, string>>): Manifest {
  return {
    apiVersion,
    kind: "StorageClass",
    metadata,
    provisioner: driverName,
    parameters,
    // The disk is made in the zone where its first pod fits.
    volumeBindingMode: "WaitForFirstConsumer",
    allowVolumeExpansion: true,
  };
}
