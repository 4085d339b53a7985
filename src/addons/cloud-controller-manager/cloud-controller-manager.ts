import { grants } from "../../cluster/grants.ts";
import { kubernetesReleases, type Minor, minorOf, minors, nodeVersion } from "../../cluster/releases/releases.ts";
import { gceName } from "../../topology/names.ts";
import type { AddOn } from "../addon.ts";
import { anyZone, googleAccess } from "../google-access.ts";
import { asNobody, onReplicas } from "../on-replicas.ts";
import { may, mayLead, ownRole } from "../rights.ts";

const name = "cloud-controller-manager";
const repository = `registry.k8s.io/cloud-provider-gcp/${name}`;
const imageOf = (minor: Minor): string => `${repository}:${kubernetesReleases[minor].cloudControllerManager}`;
const metadata = { name, namespace: "kube-system" };
const probe = { httpGet: { scheme: "HTTPS", path: "/healthz", port: 10258 }, timeoutSeconds: 5 };
/** Where it reads the cluster's ID, by which it names what load balancers share. */
const clusterId = "ingress-uid";

const rights = [
  ...ownRole(
    { name },
    may("get list watch", "", "nodes services"),
    may("patch update", "", "services services/status"),
    may("create patch update", "", "events"),
  ),
  ...ownRole(metadata, ...mayLead(name), may("get list watch", "", "configmaps")),
];

/** Load balancers for Services (C3). It has no say about Nodes, which work without it (docs/decisions/0071). */
export const cloudControllerManager: AddOn = {
  images: [...new Set(minors.map(imageOf))],
  isWanted: grants[name].isWanted,
  manifests: (spec) => {
    const google = googleAccess(spec, name, {
      // Its word for: not by the metadata server.
      "token-url": "nil",
      "local-zone": anyZone(spec),
      multizone: "true",
      "network-name": spec.network.name,
      "subnetwork-name": spec.network.subnetwork,
      "node-tags": gceName.workerTag(spec.name),
      "node-instance-prefix": `${spec.name}-`,
    });
    const container = {
      name,
      image: imageOf(minorOf(nodeVersion(spec))),
      command: [`/${name}`],
      args: [
        "--cloud-provider=gce",
        `--cloud-config=${google.cloudConfig}`,
        `--cluster-name=${spec.name}`,
        "--controllers=service-lb-controller",
        "--configure-cloud-routes=false",
        "--profiling=false",
      ],
      readinessProbe: { ...probe, periodSeconds: 5 },
      livenessProbe: { ...probe, failureThreshold: 10 },
      resources: { requests: { cpu: "20m", memory: "64Mi" }, limits: { memory: "1Gi" } },
      securityContext: asNobody,
      ...google.container,
    };
    return [
      ...google.manifests,
      ...rights,
      // It would draw one at random, and nobody could tell whose its resources are once the cluster is gone.
      { apiVersion: "v1", kind: "ConfigMap", metadata: { ...metadata, name: clusterId }, data: { uid: spec.name } },
      onReplicas(metadata, { "app.kubernetes.io/name": name }, { ...google.pod, containers: [container] }),
    ];
  },
};
