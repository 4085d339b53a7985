"""Gives this member the quota in its metadata. Without one, the manifest stays as it is."""

import re

from quorate.etcd.identity import is_member
from quorate.etcd.manifest import ETCD
from quorate.journal import say
from quorate.program import read_existing, write_file


def follow_quota(quota: str) -> None:
    """The kubelet restarts etcd when its manifest changes. OSError."""
    if not is_member():
        return
    manifest = read_existing(ETCD)
    changed = re.sub(r"(?<=--quota-backend-bytes=)\d+", quota, manifest)
    if changed != manifest:
        say(f"restarting etcd with a quota of {quota} bytes")
        write_file(ETCD, changed)
