"""Takes one backup. Runs as a process of its own, so that the agent can lower its priority and end it."""

import hashlib
import json
import os
import shutil
import ssl
import sys
import time
from contextlib import suppress
from typing import Any

from quorate.backup import snapshot, storage
from quorate.etcd.client import CERTIFICATES, member_at
from quorate.program import read_existing

# A snapshot leaves this share of the boot disk free. Below 15 %, the kubelet evicts pods.
_SPARE = 0.2


def take(host: str, path: str, bucket: str, every: int, tier: str, properties: dict[str, str]) -> dict[str, Any]:
    """Uploads a snapshot of the member at `host` in the format of src/backup/backup.ts. OSError, ValueError."""
    etcd = member_at(host)
    # A member serves snapshots without a quorum, too. This linearizable read proves that its data is current.
    etcd.has("/")
    taken_at, member = int(time.time()), etcd.status()
    stamp = time.gmtime(taken_at)
    backup_id = f"{time.strftime('%Y%m%dT%H%M%SZ', stamp)}-{properties['instance']}"
    _remove(path)
    disk = shutil.disk_usage(os.path.dirname(path))
    if disk.free - member.data_bytes < min(disk.total * _SPARE, 4 << 30):
        raise OSError("the boot disk has no room for a snapshot")
    rate = snapshot.rate_for(member.data_bytes, every)
    try:
        # Into a file first: a slow upload must not keep etcd's read transaction open.
        sha256, md5 = snapshot.save(etcd, path, rate)
        revision = snapshot.revision_of(path)
        ca = ssl.PEM_cert_to_DER_cert(read_existing(f"{CERTIFICATES}/ca.crt"))
        properties = properties | {
            "format": "1",
            "takenAt": time.strftime("%Y-%m-%dT%H:%M:%SZ", stamp),
            "revision": str(revision),
            "sha256": sha256,
            "etcdClusterId": member.cluster,
            "etcdVersion": member.version,
            "keyGeneration": "1",
            "caSha256": hashlib.sha256(ca).hexdigest(),
        }
        name = f"{tier}/{properties['project']}/{properties['cluster']}/{backup_id}.db"
        storage.upload(bucket, name, path, md5, properties, 2 * rate)
    finally:
        _remove(path)
    return {"bucket": bucket, "id": backup_id, "takenAt": taken_at, "revision": revision}


def _remove(path: str) -> None:
    with suppress(FileNotFoundError):
        os.remove(path)


if __name__ == "__main__":
    try:
        json.dump(take(**json.load(sys.stdin)), sys.stdout)
    except (OSError, ValueError) as error:
        sys.exit(str(error))
