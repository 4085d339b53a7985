"""etcd on nodes of its own: two CAs, and who has which. Nodes have the one of servers, replicas the one of clients."""

import json

from quorate.journal import Halt, Wait, say
from quorate.program import read_existing, read_file, remove_file, write_file
from quorate.secret_manager import Secrets
from quorate.tls import PKI

SERVERS_CA = f"{PKI}/etcd/ca"
# A folder of kubeadm's kind, where the CA that it knows as etcd's is the one of clients.
CLIENTS = "/var/lib/quorate/etcd-clients"
CLIENTS_CA = f"{CLIENTS}/etcd/ca"
# Both CAs: API servers are clients, and so are the nodes' own agents.
TRUSTED = f"{PKI}/etcd/clients.crt"
_FIRST = "1"
# What each secret holds, and where that is on instances that may read it. `etcdca` comes last: it says that both are there.
_FILES = {
    "etcdclientca": {"clients.crt": f"{CLIENTS_CA}.crt", "clients.key": f"{CLIENTS_CA}.key", "servers.crt": f"{SERVERS_CA}.crt"},
    "etcdca": {"servers.crt": f"{SERVERS_CA}.crt", "servers.key": f"{SERVERS_CA}.key", "clients.crt": f"{CLIENTS_CA}.crt"},
}


def are_stored(secrets: Secrets):
    """Whether a node has stored the CAs of this cluster's etcd."""
    return secrets.read("etcdca", _FIRST) is not None


def upload(secrets: Secrets):
    """Puts both CAs into Secret Manager. Halt where another one has begun the cluster."""
    if not are_stored(secrets):
        say("storing etcd's CAs in Secret Manager")
        for secret, files in _FILES.items():
            secrets.add(secret, json.dumps({name: read_existing(path) for name, path in files.items()}))
    stored = json.loads(secrets.read("etcdca", _FIRST) or "{}")
    if stored.get("servers.crt") != read_file(f"{SERVERS_CA}.crt"):
        raise Halt("another instance has already initialised this cluster's etcd")


def forget_clients_key():
    """The first node has made it for the replicas. Until that node is a member, a boot that goes on needs it."""
    remove_file(f"{CLIENTS_CA}.key")


def restore(secrets: Secrets, secret: str, wait: Wait, version: str = _FIRST):
    """Writes what a secret holds, once the first node has put it there."""
    while (text := secrets.read(secret, version)) is None:
        wait.because(f"the first etcd node has not stored its CAs yet: there is no {secret}")
    stored = json.loads(text)
    for name, path in _FILES[secret].items():
        write_file(path, stored[name], 0o644 if name.endswith(".crt") else 0o600)


def trust_clients():
    """Writes the CAs from which a node's clients have their certificates."""
    write_file(TRUSTED, read_existing(f"{CLIENTS_CA}.crt") + read_existing(f"{SERVERS_CA}.crt"), 0o644)
