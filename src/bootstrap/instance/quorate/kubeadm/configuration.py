"""What kubeadm is configured with. JSON throughout, which is YAML too."""

from collections.abc import Sequence
from typing import Any

from quorate.etcd.client import PORT
from quorate.etcd.disk import DATA
from quorate.kubeadm.image_credentials import KUBELET_FLAGS
from quorate.settings import Settings
from quorate.tls import PKI

API_VERSION = "kubeadm.k8s.io/v1beta4"
ADMIN = "/etc/kubernetes/admin.conf"
# What the API server encrypts at rest, and how.
ENCRYPTION = f"{PKI}/encryption.json"
POLICIES = "/etc/kubernetes/quorate"
API_SERVER = "/etc/kubernetes/manifests/kube-apiserver.yaml"
# What is each replica's own, and so not in the configuration that the cluster keeps (api_options.py).
REPLICA_PATCHES = "/var/lib/quorate/replica-patches"
# How the kubelet of a node of a pool differs from those of replicas: workloads need the time to end that etcd needs there.
NODE_PATCHES = "/var/lib/quorate/patches"
NODE_KUBELET = {"shutdownGracePeriodCriticalPods": "15s"}
_ETCD_REPOSITORY = "gcr.io/etcd-development"
_AUDIT = "/var/log/kubernetes/audit"
# New replicas wait in line for etcd, which takes one learner at a time; large data takes long to copy.
_TIMEOUTS = {
    "controlPlaneComponentHealthCheck": "10m0s",
    "kubeletHealthCheck": "5m0s",
    "kubernetesAPICall": "5m0s",
    "etcdAPICall": "15m0s",
    "tlsBootstrap": "15m0s",
    "discovery": "5m0s",
}


def init_documents(settings: Settings, etcd_token: str, endpoint: str, extra_sans: Sequence[str] = ()):
    """
    The documents that `kubeadm init` reads. `endpoint` is the address that admin.conf will name, `extra_sans` are more names
    and addresses for the API server's certificate.
    """
    return [
        {
            "apiVersion": API_VERSION,
            "kind": "InitConfiguration",
            # Replicas join without a token; this one, which kubeadm insists on making, ends soon.
            "bootstrapTokens": [{"ttl": "10m0s"}],
            "localAPIEndpoint": _local_endpoint(settings),
            "nodeRegistration": _registration(settings),
            "patches": {"directory": REPLICA_PATCHES},
            "timeouts": _TIMEOUTS,
        },
        cluster_configuration(settings, etcd_token, endpoint, extra_sans),
        {
            "apiVersion": "kubelet.config.k8s.io/v1beta1",
            "kind": "KubeletConfiguration",
            "cgroupDriver": "systemd",
            # Kubelets ask the cluster's CA for what their clients know them by (agent/kubelet_certificates.py).
            "serverTLSBootstrap": True,
            "shutdownGracePeriod": "60s",
            "shutdownGracePeriodCriticalPods": "45s",
        },
        {
            "apiVersion": "kubeproxy.config.k8s.io/v1alpha1",
            "kind": "KubeProxyConfiguration",
            # As the kernel has it on machines with 4 GB and more; by default, kube-proxy would lower that.
            "conntrack": {"min": 262144},
        },
    ]


def join_documents(settings: Settings):
    """The documents that `kubeadm join` reads: it goes by the server and the rights that admin.conf names."""
    return [
        {
            "apiVersion": API_VERSION,
            "kind": "JoinConfiguration",
            "discovery": {"file": {"kubeConfigPath": ADMIN}},
            "controlPlane": {"localAPIEndpoint": _local_endpoint(settings)},
            "nodeRegistration": _registration(settings),
            "patches": {"directory": REPLICA_PATCHES},
            "timeouts": _TIMEOUTS,
        }
    ]


def node_join_documents(settings: Settings, discovery: str):
    """The same for a node of a pool."""
    labels = [
        # Without the number that a pool has which has taken the place of another one.
        f"quorate.dev/pool={settings.pool.split('-')[0]}",
        # The autoscaler expects this label on the nodes that it adds.
        f"node.kubernetes.io/instance-type={settings.machine_type}",
        *filter(None, [settings.node_labels]),
    ]
    return [
        {
            "apiVersion": API_VERSION,
            "kind": "JoinConfiguration",
            "discovery": {"file": {"kubeConfigPath": discovery}},
            "nodeRegistration": _registration(settings, labels),
            "patches": {"directory": NODE_PATCHES},
            "timeouts": _TIMEOUTS,
        }
    ]


def cluster_configuration(settings: Settings, etcd_token: str, endpoint: str, extra_sans: Sequence[str]):
    """The settings of the whole cluster, which kubeadm keeps in it and later replicas read there (A8, B5)."""
    api_server = {
        "audit-log-maxage": "30",
        "audit-log-maxbackup": "10",
        "audit-log-maxsize": "100",
        "audit-log-path": f"{_AUDIT}/audit.log",
        "audit-policy-file": f"{POLICIES}/audit-policy.yaml",
        "authentication-config": f"{POLICIES}/authentication.yaml",
        "encryption-provider-config": ENCRYPTION,
        # Clients that stay connected for ever would never come back to a replica that was away.
        "goaway-chance": "0.001",
        "kubelet-certificate-authority": f"{PKI}/ca.crt",
        "profiling": "false",
        # The load balancer must have seen /readyz fail before connections are refused.
        "shutdown-delay-duration": "20s",
    }
    return {
        "apiVersion": API_VERSION,
        "kind": "ClusterConfiguration",
        "clusterName": settings.cluster,
        "kubernetesVersion": f"v{settings.kubernetes_version}",
        "controlPlaneEndpoint": f"{endpoint}:{settings.port}",
        "networking": {"podSubnet": settings.pod_cidr, "serviceSubnet": settings.service_cidr},
        "apiServer": {
            "certSANs": [settings.endpoint, "127.0.0.1", "localhost", *extra_sans],
            "extraArgs": _arguments(api_server),
            "extraVolumes": [
                {"name": "quorate-policies", "hostPath": POLICIES, "mountPath": POLICIES, "readOnly": True},
                {"name": "quorate-audit", "hostPath": _AUDIT, "mountPath": _AUDIT, "pathType": "DirectoryOrCreate"},
            ],
        },
        "controllerManager": {"extraArgs": _arguments({"profiling": "false"})},
        "scheduler": {"extraArgs": _arguments({"profiling": "false"})},
        # Cluster and member IDs derive from the token: without it they are the same in every cluster.
        "etcd": _external_etcd(settings) if settings.etcd_servers else local_etcd(settings, {"initial-cluster-token": etcd_token}),
    }


def local_etcd(settings: Settings, arguments: dict[str, str]):
    """A member on this instance, whose program gets these arguments besides."""
    return {
        "local": {
            "dataDir": DATA,
            # The project's own registry has each release. kubeadm would run the one that it was made with.
            "imageRepository": _ETCD_REPOSITORY,
            "imageTag": f"v{settings.etcd_version}",
            "extraArgs": _arguments({"quota-backend-bytes": settings.etcd_quota or str(8 * 1024**3), **arguments}),
            # Where API servers find a node, whatever address it has.
            "serverCertSANs": [f"{settings.name}.{settings.zone}.c.{settings.project}.internal"],
        }
    }


def etcd_image(settings: Settings) -> str:
    return f"{_ETCD_REPOSITORY}/etcd:v{settings.etcd_version}"


def etcd_urls(settings: Settings):
    """Where an API server finds etcd that does not run beside it."""
    return [f"https://{host}.c.{settings.project}.internal:{PORT}" for host in settings.etcd_servers]


def _external_etcd(settings: Settings):
    return {
        "external": {
            "endpoints": etcd_urls(settings),
            "caFile": f"{PKI}/etcd/ca.crt",
            "certFile": f"{PKI}/apiserver-etcd-client.crt",
            "keyFile": f"{PKI}/apiserver-etcd-client.key",
        }
    }


def node_documents(settings: Settings, etcd: dict[str, Any], folder: str | None = None):
    """What phases of `kubeadm init` read that have to do with etcd alone. `folder`: where its certificates are."""
    return [
        {
            "apiVersion": API_VERSION,
            "kind": "InitConfiguration",
            "localAPIEndpoint": _local_endpoint(settings),
            "nodeRegistration": _registration(settings),
        },
        {
            "apiVersion": API_VERSION,
            "kind": "ClusterConfiguration",
            "kubernetesVersion": f"v{settings.kubernetes_version}",
            "certificatesDir": folder or PKI,
            "etcd": etcd,
        },
    ]


def _arguments(values: dict[str, str]):
    return [{"name": name, "value": value} for name, value in sorted(values.items())]


def _local_endpoint(settings: Settings):
    return {"advertiseAddress": settings.ip, "bindPort": settings.port}


def _registration(settings: Settings, labels: Sequence[str] = ()):
    """A kubelet says itself what a cloud controller manager would: no Node waits for one (docs/decisions/0071)."""
    place = [f"topology.kubernetes.io/region={settings.region}", f"topology.kubernetes.io/zone={settings.zone}"]
    arguments = {
        "provider-id": f"gce://{settings.project}/{settings.zone}/{settings.name}",
        "node-labels": ",".join([*place, *labels]),
        **({"register-with-taints": settings.node_taints} if settings.node_taints else {}),
        **(KUBELET_FLAGS if settings.pool else {}),
    }
    return {"name": settings.name, "criSocket": "unix:///run/containerd/containerd.sock", "kubeletExtraArgs": _arguments(arguments)}
