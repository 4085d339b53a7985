"""Decides when this member of etcd takes a backup, and reports the cluster's newest one."""

import json
import os
import re
import subprocess
import sys
import time
from contextlib import suppress
from typing import Any

from quorate.agent.duty import Duty
from quorate.agent.loop import PERIOD
from quorate.etcd.client import Etcd
from quorate.settings import Settings, read_backup

_FILE = os.environ.get("QUORATE_SNAPSHOT_FILE", "/var/lib/quorate/backup.db")
# Members share their newest backup, and that one is in progress, through etcd. Neither is a lock: duplicates are fine.
_KEYS = "/quorate/backup/"
# Until kubeadm has written this key, etcd holds no cluster that could be restored.
_INITIALISED = "/registry/configmaps/kube-system/kubeadm-config"
# In seconds: how long each member leaves an overdue backup to the one before it, and how long a backup may take.
_STAND_IN_AFTER = 6 * PERIOD
_LONGEST = 1800


class Backups:
    def __init__(self, settings: Settings, host: str = "127.0.0.1") -> None:
        self._settings = settings
        self._host = host
        self._wanted: dict[str, Any] | None = None
        self._newest: dict[str, Any] = {}
        self._error: str | None = None
        self._failures = 0
        # Since when this member may take the backup that is due, if those before it do not.
        self._due_since: float | None = None

    def duty(self, etcd: Etcd | None, view: dict[str, Any]) -> Duty:
        """`view`: this turn's result of `status.look`."""
        able = view["role"] in ("leader", "follower") and "CORRUPT" not in view["alarms"]
        return Duty("backup", lambda: etcd and self.run(etcd), when=lambda: able, report=lambda _: self.report())

    def report(self) -> dict[str, Any]:
        """The newest backup stays known after etcd has lost its quorum."""
        newest = self._newest
        age = max(0, int(time.time() - newest["takenAt"])) if newest else None
        known = {"id": newest.get("id"), "ageSeconds": age, "revision": newest.get("revision"), "error": self._error}
        return {"backup": known if self._wanted else None}

    def run(self, etcd: Etcd) -> None:
        """Takes a backup if one is due and it is this member's turn. OSError, ValueError."""
        wanted = read_backup()
        if wanted != self._wanted:
            self._wanted, self._newest = wanted, {}
            self._rest()
        if wanted is None:
            return
        shared = etcd.values(_KEYS)
        records = [self._newest, json.loads(shared.get(f"{_KEYS}newest", "{}"))]
        # A record from a clock that is far ahead must not suspend backups.
        valid = [
            each for each in records if each.get("bucket") == wanted["bucket"] and each["takenAt"] < time.time() + 60
        ]
        self._newest = max(valid, key=lambda each: each["takenAt"], default={})
        last = self._newest.get("takenAt", 0)
        if time.time() - last < wanted["everySeconds"]:
            return self._rest()
        if f"{_KEYS}busy" in shared or not etcd.has(_INITIALISED):
            return
        self._due_since = self._due_since or time.monotonic()
        if time.monotonic() < self._due_since + _STAND_IN_AFTER * self._rank(etcd):
            return
        try:
            self._newest = self._take(etcd, wanted["bucket"], wanted["everySeconds"], tier(last, time.time()))
        except (OSError, ValueError) as error:
            # Only the characters that readers of reports accept.
            self._error = re.sub(r"[^\w .,:/()=+-]|:(?=:)", "", str(error), flags=re.ASCII)[:200] or "failed"
            self._due_since = time.monotonic() + min(wanted["everySeconds"], PERIOD * 2 ** min(self._failures, 5))
            self._failures += 1
            raise
        self._rest()
        etcd.put(f"{_KEYS}newest", json.dumps(self._newest))

    def _rest(self) -> None:
        self._error, self._failures, self._due_since = None, 0, None

    def _rank(self, etcd: Etcd) -> int:
        """Followers go first, by name: a snapshot should not load the leader."""
        own = etcd.status()
        voters = [(each.id == own.leader, each.name, each.id) for each in etcd.members() if not each.learner]
        return [member for _, _, member in sorted(voters)].index(own.id)

    def _take(self, etcd: Etcd, bucket: str, every: int, tier: str) -> dict[str, Any]:
        settings = self._settings
        properties = {"project": settings.project, "cluster": settings.cluster, "instance": settings.name}
        # The data is of the old version until the kubelets and kubeadm's configuration have followed an upgrade.
        properties["kubernetesVersion"] = settings.kubelet_version or settings.kubernetes_version
        given = json.dumps(
            dict(host=self._host, path=_FILE, bucket=bucket, every=every, tier=tier, properties=properties)
        )
        command, pipe = ["nice", sys.executable, "-B", "-m", "quorate.backup.take"], subprocess.PIPE
        root = os.path.abspath(f"{os.path.dirname(__file__)}/../..")
        deadline = time.monotonic() + _LONGEST
        with subprocess.Popen(command, cwd=root, stdin=pipe, stdout=pipe, stderr=pipe, text=True) as child:
            while time.monotonic() < deadline:
                try:
                    answer, failure = child.communicate(given, timeout=2 * PERIOD)
                except subprocess.TimeoutExpired:
                    given = None
                    # A database at its quota takes no writes, and needs backups all the more.
                    with suppress(OSError, ValueError):
                        etcd.put(f"{_KEYS}busy", settings.name, int(4 * PERIOD) + 1)
                    continue
                if child.returncode != 0:
                    raise OSError(failure.strip().rpartition("\n")[2] or f"exit status {child.returncode}")
                return json.loads(answer)
            child.kill()
        raise OSError(f"the backup did not finish within {_LONGEST} s")


def tier(last: float, now: float) -> str:
    """The first backup of each day and hour (UTC) gets a prefix of its own, which lifecycle rules keep for longer."""
    periods = (("daily", 86400), ("hourly", 3600))
    return next((name for name, seconds in periods if last // seconds != now // seconds), "recent")
