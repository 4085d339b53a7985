import type { AddOn, Manifest } from "../addon.ts";
import { binding, role } from "../rights.ts";

const namespace = "kube-flannel";
/** By digest, so that nobody can change what runs. */
const images = {
  flannel: "ghcr.io/flannel-io/flannel:v0.28.9@sha256:708a2c9c1cfbfe529d1dbb249cb7113af117f3ed26b5e3e4c8ee015e10555204",
  plugin:
    "ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3@sha256:9fccdf677e6e26e76a4aa60da2113bab9852e8317287ba51b2c29778d2351345",
};
const labels = { "app.kubernetes.io/name": "flannel" };
const settings = "/etc/kube-flannel";

/** What the kubelet lets each pod's network be made by. */
const networks = {
  name: "cbr0",
  cniVersion: "0.3.1",
  plugins: [
    { type: "flannel", delegate: { hairpinMode: true, isDefaultGateway: true } },
    { type: "portmap", capabilities: { portMappings: true } },
  ],
};

/** The network of pods: an overlay (VXLAN), so that no route of Google Cloud has to know them. */
export const flannel: AddOn = {
  images: Object.values(images),
  isWanted: ({ addons }) => addons.network === "flannel",
  manifests: ({ network }) => {
    const data = {
      "cni-conf.json": JSON.stringify(networks),
      "net-conf.json": JSON.stringify({ Network: network.podCidr, Backend: { Type: "vxlan" } }),
    };
    return [
      {
        apiVersion: "v1",
        kind: "Namespace",
        metadata: { name: namespace, labels: { "pod-security.kubernetes.io/enforce": "privileged" } },
      },
      { apiVersion: "v1", kind: "ServiceAccount", metadata: { name: "flannel", namespace } },
      role(
        { name: "flannel" },
        { apiGroups: [""], resources: ["pods"], verbs: ["get"] },
        { apiGroups: [""], resources: ["nodes"], verbs: ["get", "list", "watch"] },
        { apiGroups: [""], resources: ["nodes/status"], verbs: ["patch"] },
      ),
      binding({ name: "flannel" }, "flannel", { kind: "ServiceAccount", name: "flannel", namespace }),
      {
        apiVersion: "v1",
        kind: "ConfigMap",
        metadata: { name: "flannel", namespace },
        data,
      },
      daemonSet(data),
    ];
  },
};

const mounts = {
  programs: { name: "programs", mountPath: "/opt/cni/bin" },
  networks: { name: "networks", mountPath: "/etc/cni/net.d" },
  settings: { name: "settings", mountPath: settings },
  run: { name: "run", mountPath: "/run/flannel" },
  lock: { name: "lock", mountPath: "/run/xtables.lock" },
};

/** Other settings make other pods, which read them. */
const daemonSet = (settingsOfPods: object): Manifest => ({
  apiVersion: "apps/v1",
  kind: "DaemonSet",
  metadata: { name: "flannel", namespace, labels },
  spec: {
    selector: { matchLabels: labels },
    // Pods keep their network meanwhile. Nodes that are down count, and must not hold up the others.
    updateStrategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: "51%" } },
    template: {
      metadata: { labels, annotations: { "quorate.dev/settings": JSON.stringify(settingsOfPods) } },
      spec: {
        hostNetwork: true,
        priorityClassName: "system-node-critical",
        serviceAccountName: "flannel",
        // No node is ready without it, whatever taints it has.
        tolerations: [{ operator: "Exists" }],
        initContainers: [
          {
            name: "install-plugin",
            image: images.plugin,
            command: ["cp", "-f", "/flannel", "/opt/cni/bin/flannel"],
            volumeMounts: [mounts.programs],
          },
          {
            name: "install-settings",
            image: images.flannel,
            command: ["cp", "-f", `${settings}/cni-conf.json`, "/etc/cni/net.d/10-flannel.conflist"],
            volumeMounts: [mounts.networks, mounts.settings],
          },
        ],
        containers: [
          {
            name: "flannel",
            image: images.flannel,
            command: ["/opt/bin/flanneld", "--ip-masq", "--kube-subnet-mgr"],
            env: [
              { name: "POD_NAME", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } },
              { name: "POD_NAMESPACE", valueFrom: { fieldRef: { fieldPath: "metadata.namespace" } } },
            ],
            resources: { requests: { cpu: "100m", memory: "50Mi" } },
            securityContext: { privileged: false, capabilities: { add: ["NET_ADMIN", "NET_RAW"] } },
            volumeMounts: [mounts.run, mounts.settings, mounts.lock],
          },
        ],
        volumes: [
          { name: "programs", hostPath: { path: "/opt/cni/bin", type: "DirectoryOrCreate" } },
          { name: "networks", hostPath: { path: "/etc/cni/net.d", type: "DirectoryOrCreate" } },
          { name: "settings", configMap: { name: "flannel" } },
          { name: "run", hostPath: { path: "/run/flannel", type: "DirectoryOrCreate" } },
          { name: "lock", hostPath: { path: "/run/xtables.lock", type: "FileOrCreate" } },
        ],
      },
    },
  },
});
