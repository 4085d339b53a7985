"""The cluster's keys: made once by the first replica, then handed from Secret Manager to every other."""

import base64
import json
import os

from quorate.journal import Halt, Wait, say
from quorate.kubeadm.commands import Kubeadm
from quorate.kubeadm.configuration import ENCRYPTION
from quorate.program import read_file, write_file
from quorate.secret_manager import Secrets
from quorate.tls import PKI

# What each secret holds: paths below PKI. `ca` comes last. Its first version says that the cluster has its keys, and under
# _VERSIONS which versions of the other secrets they are.
FILES = {
    "service-account": ("sa.pub", "sa.key"),
    "encryption": ("encryption.json",),
    "ca": (
        "ca.crt",
        "ca.key",
        "front-proxy-ca.crt",
        "front-proxy-ca.key",
        "etcd/ca.crt",
        "etcd/ca.key",
    ),
}
_FIRST = "1"
_VERSIONS = "versions"


def are_stored(secrets: Secrets):
    """Whether a replica has stored the keys of this cluster."""
    return secrets.read("ca", _FIRST) is not None


def generate(kubeadm: Kubeadm):
    """Makes the keys that do not exist yet on this instance."""
    for phase in ("ca", "front-proxy-ca", "etcd-ca", "sa"):
        kubeadm.init_phase("certs", phase)
    if read_file(ENCRYPTION) is None:
        write_file(ENCRYPTION, encryption_configuration(os.urandom(32)))


def encryption_configuration(key: bytes):
    """What the API server encrypts at rest, and how, with a key of 32 bytes."""
    provider = {"secretbox": {"keys": [{"name": "key1", "secret": base64.b64encode(key).decode()}]}}
    return json.dumps(
        {
            "apiVersion": "apiserver.config.k8s.io/v1",
            "kind": "EncryptionConfiguration",
            "resources": [{"resources": ["secrets"], "providers": [provider, {"identity": {}}]}],
        },
        indent=2,
    )


def upload(secrets: Secrets):
    """Puts this instance's keys into Secret Manager. Halt where another instance has initialised the cluster."""
    ca = _local("ca")
    if not are_stored(secrets):
        say("storing the cluster's keys in Secret Manager")
        # An attempt that was cut short here has left versions that nobody will read.
        versions = {secret: secrets.add(secret, json.dumps(_local(secret))) for secret in FILES if secret != "ca"}
        secrets.add("ca", json.dumps({**ca, _VERSIONS: versions}))
    stored = _stored(secrets, "ca", _FIRST, Wait())
    if {name: stored.get(name) for name in ca} != ca:
        raise Halt("another instance has already initialised this cluster")


def restore(secrets: Secrets, wait: Wait):
    """Writes the cluster's keys as Secret Manager has them, once the first replica has put them there."""
    ca = _stored(secrets, "ca", _FIRST, wait)
    # Earlier releases named no versions. What they have stored is so old that `latest` shows it to everybody.
    versions = ca.get(_VERSIONS, {})
    for secret, names in FILES.items():
        files = ca if secret == "ca" else _stored(secrets, secret, versions.get(secret, "latest"), wait)
        for name in (each for each in names if each in files):
            write_file(f"{PKI}/{name}", files[name], 0o644 if name.endswith((".crt", ".pub")) else 0o600)


def _local(secret: str):
    found = {name: read_file(f"{PKI}/{name}") for name in FILES[secret]}
    # Replicas whose etcd runs on nodes have not the keys of that.
    return {name: text for name, text in found.items() if text is not None}


def _stored(secrets: Secrets, secret: str, version: str, wait: Wait):
    while (text := secrets.read(secret, version)) is None:
        wait.because(f"the first replica has not stored the cluster's keys yet: there is no {secret}")
    return json.loads(text)
