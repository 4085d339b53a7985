/** What Kubernetes knows the driver by. */
export const driverName = "pd.csi.storage.gke.io";

const sidecars = "registry.k8s.io/sig-storage";
export const images = {
  driver:
    "registry.k8s.io/cloud-provider-gcp/gcp-compute-persistent-disk-csi-driver:v1.27.1@sha256:3c40baa435c0bf7c66dac277bf13a3cad9c3a3a992d93d39f63ef02bbada939d",
  provisioner: `${sidecars}/csi-provisioner:v6.3.0@sha256:a4b0b1a37605b7b04a293e136edf7006ec1786a8eb3f4e5a945f81d667dcc371`,
  attacher: `${sidecars}/csi-attacher:v4.12.0@sha256:b9dc9a714a484ccdeeb6f86d88d4db9b7a5ecfc5a55da6db3a60bb3fa33c278a`,
  resizer: `${sidecars}/csi-resizer:v2.2.1@sha256:ea1d25e23479000c7e8eeb92d827df66258df4e482ca054c5e7ce3fc0f5c41a5`,
  registrar: `${sidecars}/csi-node-driver-registrar:v2.17.0@sha256:f9de845b170155199f2a2a3f9531cf13d78e31235e9db6b6582a8b0db0a50dad`,
  snapshotter: `${sidecars}/csi-snapshotter:v8.6.0@sha256:42af0929bcd60a43499825c078a60ff0534e08af8fbeb283aa391be40feb9f3e`,
  snapshotController: `${sidecars}/snapshot-controller:v8.6.0@sha256:81e79f205083f105e573ba2ebfe5964ede7f69a154e8627f53ebbbccd3ed9f70`,
};

export const resources = { requests: { cpu: "10m", memory: "32Mi" }, limits: { memory: "1Gi" } };

const socket = { name: "socket", mountPath: "/csi" };

/** A container of the driver, or of one of its sidecars, which speak with it through a socket in the pod's volume `socket`. */
export function container(name: keyof typeof images, args: readonly string[], mounts: readonly object[] = []) {
  return {
    name,
    image: images[name],
    args: [`${name === "driver" ? "--endpoint=unix:" : "--csi-address="}${socket.mountPath}/csi.sock`, ...args],
    resources,
    volumeMounts: [socket, ...mounts],
  };
}
