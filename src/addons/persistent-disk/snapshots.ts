import type { Manifest } from "../addon.ts";
import { asNobody, onReplicas } from "../on-replicas.ts";
import { may, mayLead, ownRole } from "../rights.ts";
import { driverName, images, resources } from "./driver.ts";
import { snapshotCrds, snapshotGroup } from "./snapshot-crds.ts";

const name = "snapshot-controller";
const metadata = { name, namespace: "kube-system" };

const container = {
  name,
  image: images.snapshotController,
  args: ["--leader-election", "--http-endpoint=:8080"],
  resources,
  // It answers once it has found the CRDs.
  readinessProbe: { httpGet: { path: "/healthz/leader-election", port: 8080 }, periodSeconds: 5, timeoutSeconds: 5 },
  securityContext: asNobody,
};

/** The API of volume snapshots, its controller and a default class. The controller has no rights at Google: the CSI driver takes the snapshots. */
export const snapshots: readonly Manifest[] = [
  ...snapshotCrds,
  { apiVersion: "v1", kind: "ServiceAccount", metadata },
  ...ownRole(
    { name },
    may("get list watch", "", "persistentvolumes persistentvolumeclaims"),
    may("update", "", "persistentvolumeclaims"),
    may("create patch update", "", "events"),
    may("get list watch", snapshotGroup, "volumesnapshotclasses volumesnapshotcontents volumesnapshots"),
    may("create delete patch update", snapshotGroup, "volumesnapshotcontents"),
    may("patch update", snapshotGroup, "volumesnapshotcontents/status volumesnapshots volumesnapshots/status"),
  ),
  ...ownRole(metadata, ...mayLead("snapshot-controller-leader")),
  onReplicas(metadata, { "app.kubernetes.io/name": name }, { serviceAccountName: name, containers: [container] }),
  // The first attempt to apply this fails, because its CRD is new. Replicas try again.
  {
    apiVersion: `${snapshotGroup}/v1`,
    kind: "VolumeSnapshotClass",
    metadata: { name: "persistent-disk", annotations: { "snapshot.storage.kubernetes.io/is-default-class": "true" } },
    driver: driverName,
    deletionPolicy: "Delete",
  },
];
