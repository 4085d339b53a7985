"""etcd beside the API server: what a replica does for its member when it comes up. `away` does the same where there is none."""

import json

from quorate.etcd import disk, manifest
from quorate.etcd.admission import wait_for_turn
from quorate.etcd.identity import Identity, claim
from quorate.journal import Wait
from quorate.kubeadm.configuration import REPLICA_PATCHES, etcd_image
from quorate.program import write_file
from quorate.settings import Settings

# kubeadm's names of what has to be issued before a replica can ask etcd anything.
CERTIFICATES = ("etcd-healthcheck-client",)


def claimed(settings: Settings):
    """Whose data disk this is, and how far its replica has come. Halt."""
    disk.mount_data_disk()
    return claim(settings)


def prepare(settings: Settings, _: Wait):
    """Gives the member the version in its metadata: a joining kubeadm would take the one in the cluster's configuration."""
    patch = {"spec": {"containers": [{"name": "etcd", "image": etcd_image(settings)}]}}
    write_file(f"{REPLICA_PATCHES}/etcd.json", json.dumps(patch))
    if settings.etcd_quota:
        # Of two flags, the last one counts.
        flag = {"op": "add", "path": "/spec/containers/0/command/-", "value": f"--quota-backend-bytes={settings.etcd_quota}"}
        write_file(f"{REPLICA_PATCHES}/etcd-quota+json.json", json.dumps([flag]))


def holds_cluster(_: Settings):
    """Where no replica is alive, no member of etcd is."""
    return False


def has_joined(identity: Identity):
    """Whether an earlier attempt came so far that etcd has data here: then its member is this replica's own."""
    return identity.phase == "join-begun" and disk.etcd_has_data()


def admit(settings: Settings, identity: Identity, peer: str, wait: Wait):
    """Until etcd may take this replica. Halt."""
    wait_for_turn(settings, identity, peer, wait)


def settle(_: Settings):
    """Once the API server's manifest is there."""
    manifest.join_existing_cluster()
