import type { Manifest } from "./addon.ts";

/** The label, and the taint, that kubeadm gives the Nodes of replicas. */
export const replicaLabel = "node-role.kubernetes.io/control-plane";

/**
 * One pod on each replica. So there is one from the cluster's first minute, they survive what the API survives, and no drain of
 * workers ends one (docs/decisions/0069).
 */
export function onReplicas(
  metadata: Manifest["metadata"],
  labels: Readonly<Record<string, string>>,
  pod: object,
): Manifest {
  return {
    apiVersion: "apps/v1",
    kind: "DaemonSet",
    metadata,
    spec: {
      selector: { matchLabels: labels },
      // An old pod goes only when the new one beside it is ready. Unhealthy replicas must not hold up the others.
      updateStrategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: "51%", maxUnavailable: 0 } },
      template: {
        metadata: { labels },
        spec: {
          priorityClassName: "system-cluster-critical",
          nodeSelector: { [replicaLabel]: "" },
          tolerations: [{ key: replicaLabel, effect: "NoSchedule" }],
          ...pod,
        },
      },
    },
  };
}

/** The security context of a container that may do nothing special, but for these capabilities of Linux. */
export function confined(...add: readonly string[]) {
  return {
    allowPrivilegeEscalation: false,
    readOnlyRootFilesystem: true,
    seccompProfile: { type: "RuntimeDefault" },
    capabilities: { drop: ["ALL"], ...(add.length > 0 && { add }) },
  };
}

/** The security context of a container that needs neither capabilities nor a user of its own. */
export const asNobody = { ...confined(), runAsNonRoot: true, runAsUser: 65534 };
