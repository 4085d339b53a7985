"""The seed's data disk: sets the old data aside, and builds a new member from the source (R21)."""

import glob
import http.client
import os
import shutil
import time
import urllib.parse
import urllib.request
from typing import Any

from quorate import metadata
from quorate.backup import snapshot, storage
from quorate.etcd import disk
from quorate.etcd.client import peer_url
from quorate.install import images
from quorate.journal import Halt, Wait, say
from quorate.kubeadm.configuration import etcd_image
from quorate.program import remove_file, run
from quorate.settings import Settings

DOWNLOADS = "/var/lib/quorate"
# A restore starts at the time in seconds multiplied by this. No cluster writes that fast, so revisions never go back,
# even if one backup is restored twice. Watchers then get "compacted", and list again.
_REVISIONS_PER_SECOND = 100_000
# For data that is ahead of the clock. Adding it to any other would put that ahead of the next restore.
_FALLBACK_BUMP = 10**9


def bump(revision: int, now: float) -> int:
    """Returns by how much a restore raises the revision."""
    behind = int(now) * _REVISIONS_PER_SECOND - revision
    return behind if behind > 0 else _FALLBACK_BUMP


def set_aside(order: dict[str, Any]) -> None:
    """Moves etcd's data out of the way. Of several attempts at one restore, the first has the data to keep."""
    kept = _kept(order)
    if not os.path.exists(disk.DATA):
        return
    if order["attempt"] > order["firstAttempt"] and os.path.exists(kept):
        shutil.rmtree(disk.DATA)
    else:
        discard_old()
        os.rename(disk.DATA, kept)
    os.sync()


def discard_old() -> None:
    """Deletes what restores have set aside."""
    for folder in glob.glob(f"{disk.MOUNT}/before-restore-*"):
        shutil.rmtree(folder)


def restore(settings: Settings, order: dict[str, Any]) -> None:
    """Builds the data of a cluster with one member, unless that is done. Halt, ProgramFailed."""
    if disk.etcd_has_data():
        return
    source, download, draft = order["source"], f"{DOWNLOADS}/restore.db", f"{disk.MOUNT}/restoring"
    is_backup = source["kind"] == "backup"
    path = download if is_backup else f"{_kept(order)}/member/snap/db"
    if is_backup:
        _download(source, path)
    try:
        revision = snapshot.revision_of(path)
    except (OSError, ValueError) as error:
        raise Halt(f"the data to restore cannot be read: {error}") from error
    if revision < source.get("revision", 0):
        raise Halt(f"the data has revision {revision}, and the plan says {source['revision']}")
    say(f"restoring revision {revision}")
    shutil.rmtree(draft, ignore_errors=True)
    peer = peer_url(settings.ip)
    run(
        *_etcdutl(settings),
        *("snapshot", "restore", path, f"--data-dir={draft}", f"--name={settings.name}"),
        *(f"--initial-cluster={settings.name}={peer}", f"--initial-advertise-peer-urls={peer}"),
        # A new token gives a new cluster ID, so no old member could ever take part.
        f"--initial-cluster-token={settings.cluster}-{os.urandom(8).hex()}",
        f"--bump-revision={bump(revision, time.time())}",
        "--mark-compacted",
        # Only a snapshot ends in a hash.
        f"--skip-hash-check={not is_backup}",
    )
    os.rename(draft, disk.DATA)
    remove_file(download)
    os.sync()


def _kept(order: dict[str, Any]) -> str:
    return f"{disk.MOUNT}/before-restore-{order['firstAttempt']}"


def _download(source: dict[str, Any], path: str) -> None:
    """Tries until it has the planned content: a new permission can take minutes to work."""
    url = f"{storage.URL}/storage/v1/b/{source['bucket']}/o/{urllib.parse.quote(source['object'], safe='')}?alt=media"
    wait = Wait()
    while True:
        try:
            request = urllib.request.Request(url, headers={"Authorization": f"Bearer {metadata.token()}"})
            with urllib.request.urlopen(request, timeout=storage.TIMEOUT) as content, open(path, "wb") as file:
                os.fchmod(file.fileno(), 0o600)
                shutil.copyfileobj(content, file, 1 << 20)
            if snapshot.check(path) == source["sha256"]:
                return
            wait.because(f"backup {source['id']} differs from the planned backup")
        except (OSError, ValueError, http.client.HTTPException) as error:
            wait.because(f"cannot download backup {source['id']}: {error}")


def _etcdutl(settings: Settings) -> list[str]:
    """Returns the command that runs etcdutl: from etcd's image, unless the machine has the program."""
    if shutil.which("etcdutl"):
        return ["etcdutl"]
    image = etcd_image(settings)
    images.pull(image)
    mounts = [f"--mount=type=bind,src={folder},dst={folder},options=rbind:rw" for folder in (DOWNLOADS, disk.MOUNT)]
    return [*images.CTR, "run", "--rm", *mounts, image, f"etcdutl-{os.urandom(4).hex()}", "etcdutl"]
