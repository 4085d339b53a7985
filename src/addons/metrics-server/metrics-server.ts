import type { AddOn } from "../addon.ts";
import { asNobody, onReplicas } from "../on-replicas.ts";
import { binding, may, ownRole, rbac, role } from "../rights.ts";

const name = "metrics-server";
const image =
  "registry.k8s.io/metrics-server/metrics-server:v0.9.0@sha256:d9862115e7c7881280d3d75ca26bda8ffc0fc213315979575bf23ce9826205c0";
const metadata = { name, namespace: "kube-system" };
const account = { kind: "ServiceAccount", ...metadata };
const labels = { "app.kubernetes.io/name": name };
const group = "metrics.k8s.io";
const port = 4443;

const probe = (path: string) => ({ httpGet: { scheme: "HTTPS", path, port }, timeoutSeconds: 5 });
const reading = (api: string) => may("get list watch", api, "nodes pods");

const container = {
  name,
  image,
  args: [
    `--secure-port=${port}`,
    "--cert-dir=/certificates",
    "--metric-resolution=15s",
    // Names of nodes are known in their own zones only.
    "--kubelet-preferred-address-types=InternalIP",
  ],
  readinessProbe: { ...probe("/readyz"), periodSeconds: 5 },
  livenessProbe: { ...probe("/livez"), failureThreshold: 10 },
  // It runs beside etcd.
  resources: { requests: { cpu: "50m", memory: "200Mi" }, limits: { memory: "2Gi" } },
  securityContext: asNobody,
  volumeMounts: [{ name: "certificates", mountPath: "/certificates" }],
};

/** What `kubectl top` and horizontal pod autoscalers read (C3). It verifies kubelets by the cluster's CA. */
export const metricsServer: AddOn = {
  images: [image],
  isWanted: ({ addons }) => addons.metricsServer,
  manifests: () => [
    { apiVersion: "v1", kind: "ServiceAccount", metadata },
    ...ownRole({ name }, reading(""), may("get", "", "nodes/metrics")),
    binding({ name: `${name}:ask-who-may` }, "system:auth-delegator", account),
    binding(metadata, "extension-apiserver-authentication-reader", account),
    role({ name: `${name}:view`, labels: { [`${rbac}/aggregate-to-view`]: "true" } }, reading(group)),
    onReplicas(metadata, labels, {
      serviceAccountName: name,
      containers: [container],
      volumes: [{ name: "certificates", emptyDir: {} }],
    }),
    {
      apiVersion: "v1",
      kind: "Service",
      metadata,
      spec: { selector: labels, ports: [{ port: 443, targetPort: port }] },
    },
    {
      apiVersion: "apiregistration.k8s.io/v1",
      kind: "APIService",
      metadata: { name: `v1beta1.${group}` },
      spec: {
        group,
        version: "v1beta1",
        groupPriorityMinimum: 100,
        versionPriority: 100,
        service: metadata,
        // Each pod signs its own certificate: no key may travel in metadata.
        insecureSkipTLSVerify: true,
      },
    },
  ],
};
