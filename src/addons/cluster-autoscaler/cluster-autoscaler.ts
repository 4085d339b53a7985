import { grants } from "../../cluster/grants.ts";
import { kubernetesReleases, type Minor, minorOf, minors, nodeVersion } from "../../cluster/releases/releases.ts";
import { groupArguments, autoscaler as name } from "../../topology/workloads/autoscaling.ts";
import { desiredPools } from "../../topology/workloads/pools.ts";
import type { AddOn } from "../addon.ts";
import { anyZone, googleAccess } from "../google-access.ts";
import { asNobody, onReplicas } from "../on-replicas.ts";
import { may, mayLead, ownRole } from "../rights.ts";

const repository = `registry.k8s.io/autoscaling/${name}`;
const imageOf = (minor: Minor): string => `${repository}:${kubernetesReleases[minor].autoscaler}`;
const metadata = { name, namespace: "kube-system" };
const probe = { httpGet: { path: "/health-check", port: 8085 }, timeoutSeconds: 5 };
const read = "get list watch";

const rights = [
  ...ownRole(
    { name },
    // It has a scheduler inside, and reads all that one reads.
    may(read, "", "namespaces nodes persistentvolumeclaims persistentvolumes pods replicationcontrollers services"),
    may(read, "apps", "daemonsets replicasets statefulsets"),
    may(read, "batch", "jobs"),
    may(read, "policy", "poddisruptionbudgets"),
    may(read, "resource.k8s.io", "deviceclasses resourceclaims resourceslices"),
    may(read, "storage.k8s.io", "csidrivers csinodes csistoragecapacities storageclasses volumeattachments"),
    may("update", "", "nodes"),
    may("create", "", "pods/eviction"),
    may("create patch", "", "events"),
  ),
  ...ownRole(metadata, ...mayLead(name), may("create list watch", "", "configmaps"), {
    ...may("delete get update", "", "configmaps"),
    resourceNames: [`${name}-status`],
  }),
];

/** Adds nodes for pods that have none, and removes those that nobody needs (C2). Its pods elect a leader (A10). */
export const clusterAutoscaler: AddOn = {
  images: [...new Set(minors.map(imageOf))],
  isWanted: grants[name].isWanted,
  manifests: (spec) => {
    // No `token-url`: unlike Google's other controllers, it would take `nil` for an address.
    const google = googleAccess(spec, name, { "local-zone": anyZone(spec) });
    const container = {
      name,
      image: imageOf(minorOf(nodeVersion(spec))),
      command: [
        `/${name}`,
        "--cloud-provider=gce",
        `--cloud-config=${google.cloudConfig}`,
        "--balance-similar-node-groups",
        // Otherwise it compares all labels, and its model of an empty group has some that real Nodes lack.
        "--balancing-label=quorate.dev/pool",
        "--enforce-node-group-min-size",
      ],
      // Nothing but groups: a plan puts others here as they come and go (`scalingWhatExists`).
      args: groupArguments(spec, desiredPools(spec, "")),
      readinessProbe: { ...probe, periodSeconds: 5 },
      livenessProbe: { ...probe, failureThreshold: 10 },
      resources: { requests: { cpu: "20m", memory: "128Mi" }, limits: { memory: "1Gi" } },
      securityContext: asNobody,
      ...google.container,
    };
    return [
      ...google.manifests,
      ...rights,
      onReplicas(metadata, { "app.kubernetes.io/name": name }, { ...google.pod, containers: [container] }),
    ];
  },
};
