"""What an instance is, as its metadata says."""

import json
from dataclasses import dataclass
from urllib.error import HTTPError

from quorate import metadata
from quorate.journal import Wait


@dataclass(frozen=True)
class Settings:
    project: str
    name: str
    instance_id: str
    # Such as europe-west1-b.
    zone: str
    ip: str
    cluster: str
    endpoint_kind: str
    # Its address.
    endpoint: str
    # A second one, inside the cluster's network; empty where there is none.
    internal_endpoint: str
    port: int
    # Ranges of its load balancer's own addresses, where that is somebody else's.
    allowed: tuple[str, ...]
    # More names and addresses for its API servers' certificates.
    extra_sans: tuple[str, ...]
    pod_cidr: str
    service_cidr: str
    # One of roles.ROLES.
    role: str
    kubernetes_version: str
    # Of its member of etcd; empty where it runs none.
    etcd_version: str
    # Hosts where its API server finds etcd, each as NAME.ZONE; none where that runs beside it.
    etcd_servers: tuple[str, ...] = ()
    # The cluster file's options for its API server, as JSON; empty where there are none.
    api_server: str = ""
    # Of which pool it is a node; empty where it is of none.
    pool: str = ""
    # Such as e2-standard-4; empty unless it is a node of a pool.
    machine_type: str = ""
    # What its Node gets beside Quorate's own, as the kubelet takes them.
    node_labels: str = ""
    node_taints: str = ""
    # Pools with service accounts of their own, each with its ID. These come with the add-ons: only kubeadm/workers.py fills them in.
    pool_accounts: tuple[tuple[str, str], ...] = ()
    # Where it answers the health check of its pool; 0 where nobody asks.
    health_port: int = 0
    # The minor that its control plane emulates, such as 1.36; empty if none.
    emulated_version: str = ""
    # The version of its kubelet and kubeadm; empty if that is kubernetes_version.
    kubelet_version: str = ""
    # The quota of its member of etcd in bytes; empty if the file names none.
    etcd_quota: str = ""

    @property
    def region(self):
        return self.zone.rsplit("-", 1)[0]


@dataclass(frozen=True)
class AnnouncedMembers:
    """The membership of etcd that Terraform announces to instances, who runs the control plane, and what pods have to leave: names."""

    members: frozenset[str]
    remove: frozenset[str]
    replicas: frozenset[str] = frozenset()
    # Groups of nodes, such as general-b.
    draining: frozenset[str] = frozenset()


def read_settings():
    """The settings, once the metadata server has all of them."""
    wait = Wait()
    while True:
        try:
            return current_settings()
        except (OSError, KeyError, ValueError) as error:
            wait.because(f"metadata: {error!r}")


def node_names(cluster: str):
    """What managed instance groups call the nodes of pools, as a regular expression. Without the last part, it is the group."""
    return f"^{cluster}-([a-z][a-z0-9]*(-[0-9]+)?-[a-z])-[a-z0-9]{{4}}$"


def parse_announced(text: str):
    """Reads the metadata value of the membership; ValueError when it is not one."""
    value = json.loads(text)
    members = value.get("members", [])
    # Where each replica runs a member, they are the same.
    lists = [members, value.get("remove", []), value.get("replicas", members), value.get("draining", [])]
    if not all(isinstance(names, list) and all(isinstance(name, str) for name in names) for names in lists):
        raise ValueError("members, remove, replicas and draining must be lists of names")
    return AnnouncedMembers(*(frozenset(names) for names in lists))


def read_announced():
    """The membership that is announced to this replica now. OSError, ValueError."""
    return parse_announced(metadata.read("instance/attributes/quorate-members"))


def read_add_ons():
    """The manifests in this replica's metadata now, by add-on. OSError, ValueError."""
    return json.loads(_optional("instance/attributes/quorate-addons") or "{}")


def read_backup():
    """The bucket and interval of backups in this instance's metadata now; None if they are off. OSError, ValueError."""
    return json.loads(_optional("instance/attributes/quorate-backup") or "null")


def read_seed_order():
    """What this instance must restore; None unless it is the seed of a restore that has not ended. OSError, ValueError."""
    return json.loads(_optional("instance/attributes/quorate-seed") or "null")


def _optional(path: str):
    """A value that may not be there; empty then. OSError."""
    try:
        return metadata.read(path)
    except HTTPError as error:
        if error.code == 404:
            return ""
        raise


def current_settings():
    """The settings as the metadata server has them now. OSError, KeyError, ValueError."""
    cluster = json.loads(metadata.read("instance/attributes/quorate-cluster"))
    pool = _optional("instance/attributes/quorate-pool")
    internal_endpoint = _optional("instance/attributes/quorate-internal-address")
    return Settings(
        project=metadata.read("project/project-id"),
        name=metadata.read("instance/name"),
        instance_id=metadata.read("instance/id"),
        zone=metadata.read("instance/zone").rsplit("/", 1)[-1],
        ip=metadata.read("instance/network-interfaces/0/ip"),
        cluster=cluster["name"],
        endpoint_kind=cluster["endpoint"]["kind"],
        endpoint=cluster["endpoint"]["address"],
        internal_endpoint=internal_endpoint,
        port=int(cluster["endpoint"]["port"]),
        allowed=tuple(cluster["endpoint"].get("allowedCidrs", ())),
        extra_sans=(*cluster["endpoint"].get("extraSans", ()), *([internal_endpoint] if internal_endpoint else [])),
        pod_cidr=cluster["podCidr"],
        service_cidr=cluster["serviceCidr"],
        role=metadata.read("instance/attributes/quorate-role"),
        kubernetes_version=metadata.read("instance/attributes/quorate-kubernetes-version"),
        etcd_version=_optional("instance/attributes/quorate-etcd-version"),
        etcd_quota=_optional("instance/attributes/quorate-etcd-quota"),
        etcd_servers=tuple(json.loads(_optional("instance/attributes/quorate-etcd-servers") or "[]")),
        api_server=_optional("instance/attributes/quorate-api-server"),
        emulated_version=_optional("instance/attributes/quorate-emulated-version"),
        kubelet_version=_optional("instance/attributes/quorate-kubelet-version"),
        pool=pool,
        machine_type=metadata.read("instance/machine-type").rsplit("/", 1)[-1] if pool else "",
        node_labels=_optional("instance/attributes/quorate-node-labels") if pool else "",
        node_taints=_optional("instance/attributes/quorate-node-taints") if pool else "",
        health_port=int(_optional("instance/attributes/quorate-health-check") or 0) if pool else 0,
    )
