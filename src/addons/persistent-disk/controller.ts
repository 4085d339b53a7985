import type { ClusterSpec } from "../../cluster/cluster-spec.ts";
import { volumeLabel } from "../../cluster/grants.ts";
import type { Manifest } from "../addon.ts";
import { anyZone, googleAccess } from "../google-access.ts";
import { asNobody, onReplicas } from "../on-replicas.ts";
import { may, mayLead, ownRole } from "../rights.ts";
import { container, driverName } from "./driver.ts";
import { snapshotGroup } from "./snapshot-crds.ts";

const name = "persistent-disk";
const metadata = { name, namespace: "kube-system" };
const storage = "storage.k8s.io";
const lease = driverName.replaceAll(".", "-");

const snapshotRules = [
  may("get list watch", snapshotGroup, "volumesnapshots volumesnapshotclasses volumesnapshotcontents"),
  may("patch update", snapshotGroup, "volumesnapshotcontents volumesnapshotcontents/status"),
];

const rights = (takesSnapshots: boolean): readonly Manifest[] => [
  ...ownRole(
    { name },
    may("get list watch", "", "nodes persistentvolumes persistentvolumeclaims"),
    may("create delete patch update", "", "persistentvolumes"),
    may("patch update", "", "persistentvolumeclaims persistentvolumeclaims/status"),
    may("create patch update", "", "events"),
    may("get list watch", storage, "csinodes storageclasses volumeattachments volumeattributesclasses"),
    may("patch", storage, "volumeattachments volumeattachments/status"),
    ...(takesSnapshots ? snapshotRules : []),
  ),
  ...ownRole(
    metadata,
    ...mayLead(
      lease,
      `external-attacher-leader-${lease}`,
      `external-resizer-${lease}`,
      ...(takesSnapshots ? [`external-snapshotter-leader-${lease}`] : []),
    ),
  ),
];

/** Operations of GCE may take minutes. */
const shared = ["--leader-election", "--timeout=250s"];
const sidecars = [
  {
    ...container("provisioner", [
      ...shared,
      "--default-fstype=ext4",
      "--extra-create-metadata",
      "--http-endpoint=:8080",
    ]),
    // It answers once it has found the driver.
    readinessProbe: { httpGet: { path: "/healthz/leader-election", port: 8080 }, periodSeconds: 5, timeoutSeconds: 5 },
  },
  container("attacher", [...shared, "--default-fstype=ext4"]),
  // Disks grow while they are in use, so it need not watch all pods.
  container("resizer", [...shared, "--handle-volume-inuse-error=false"]),
];

/** What creates, attaches, enlarges and deletes disks. */
export function controller(spec: ClusterSpec): readonly Manifest[] {
  const google = googleAccess(spec, name, { zone: anyZone(spec) });
  const args = [
    "--run-node-service=false",
    `--cloud-config=${google.cloudConfig}`,
    `--extra-labels=${volumeLabel}=${spec.name}`,
  ];
  const driver = { ...google.container, ...container("driver", args, google.container.volumeMounts) };
  const takesSnapshots = spec.addons.volumeSnapshots === true;
  const snapshotter = takesSnapshots ? [container("snapshotter", [...shared, "--extra-create-metadata"])] : [];
  const pod = {
    ...google.pod,
    containers: [driver, ...sidecars, ...snapshotter].map((each) => ({ ...each, securityContext: asNobody })),
    volumes: [...google.pod.volumes, { name: "socket", emptyDir: {} }],
  };
  return [
    ...google.manifests,
    ...rights(takesSnapshots),
    onReplicas(metadata, { "app.kubernetes.io/name": name }, pod),
  ];
}
