import type { Manifest } from "../addon.ts";
import { confined, replicaLabel } from "../on-replicas.ts";
import { may, ownRole } from "../rights.ts";
import { container, driverName } from "./driver.ts";

const name = "persistent-disk-node";
const metadata = { name, namespace: "kube-system" };
const labels = { "app.kubernetes.io/name": name };
const kubelet = "/var/lib/kubelet";
const socket = `${kubelet}/plugins/${driverName}`;
/** Where it finds disks, and lets udev look for them again. */
const devices = { dev: "/dev", sys: "/sys", "etc-udev": "/etc/udev", "lib-udev": "/lib/udev", "run-udev": "/run/udev" };
const folders = { ...devices, kubelet, socket, registration: `${kubelet}/plugins_registry` };

const driver = {
  ...container(
    "driver",
    ["--run-controller-service=false", "--node-name=$(NODE)"],
    [
      ...Object.entries(devices).map(([name, mountPath]) => ({ name, mountPath })),
      { name: "kubelet", mountPath: kubelet, mountPropagation: "Bidirectional" },
    ],
  ),
  env: [{ name: "NODE", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } }],
  // Without a limit: checking a large file system takes much memory.
  resources: { requests: { cpu: "10m", memory: "32Mi" } },
  securityContext: { privileged: true },
};

const registrar = {
  ...container(
    "registrar",
    [`--kubelet-registration-path=${socket}/csi.sock`],
    [{ name: "registration", mountPath: "/registration" }],
  ),
  securityContext: confined(),
};

/** A regional disk gets its second zone from among these nodes: it has to be one where pods can run. */
const offReplicas = { nodeSelectorTerms: [{ matchExpressions: [{ key: replicaLabel, operator: "DoesNotExist" }] }] };

/** What formats and mounts disks, on each worker. It has no rights at Google. */
export const nodePlugin: readonly Manifest[] = [
  { apiVersion: "v1", kind: "ServiceAccount", metadata },
  ...ownRole({ name }, may("get", "", "nodes")),
  {
    apiVersion: "apps/v1",
    kind: "DaemonSet",
    metadata,
    spec: {
      selector: { matchLabels: labels },
      // Volumes stay mounted meanwhile.
      updateStrategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: "51%" } },
      template: {
        metadata: { labels },
        spec: {
          // It asks the metadata server which instance this is.
          hostNetwork: true,
          priorityClassName: "system-node-critical",
          serviceAccountName: name,
          affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: offReplicas } },
          tolerations: [{ operator: "Exists" }],
          containers: [driver, registrar],
          volumes: Object.entries(folders).map(([name, path]) => ({
            name,
            hostPath: { path, type: "DirectoryOrCreate" },
          })),
        },
      },
    },
  },
];
