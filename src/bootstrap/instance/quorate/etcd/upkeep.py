"""Defragments this member when a plan asks for it, and disarms NOSPACE once there is room."""

import re
from contextlib import suppress
from typing import Any

from quorate.etcd.client import Etcd, Status, member_at
from quorate.journal import say
from quorate.tls import Refused

# In seconds.
_LONGEST = 900
# A database that is fuller than this would soon raise the alarm again.
_ROOM = 0.95


class Defragmentation:
    """Acts only if it sees the round change. After a restart, the replica may no longer be drained."""

    def __init__(self) -> None:
        self._seen: str | None = None
        self.report: dict[str, Any] = {"round": None, "running": False, "error": None}

    def follow(self, etcd: Etcd | None, wanted: str) -> None:
        """`wanted`: the round in the metadata, or an empty string."""
        seen, self._seen = self._seen, wanted
        if seen in (None, wanted) or not wanted:
            return
        self.report = {"round": int(wanted), "running": True, "error": None}
        error = None
        try:
            if etcd is None:
                raise OSError("etcd does not run")
            _defragment(etcd)
        except (OSError, ValueError, KeyError) as failure:
            say(f"defragmentation failed: {failure}")
            # Only the characters that readers of reports accept.
            error = re.sub(r"[^\w .,:/()=+-]|:(?=:)", "", str(failure), flags=re.ASCII)[:200] or "failed"
        self.report = {"round": int(wanted), "running": False, "error": error}


def step_down(etcd: Etcd) -> None:
    """Transfers the leadership, if this member has it. OSError, ValueError."""
    own = etcd.status()
    if own.leader == own.id:
        heirs = [each.id for each in _statuses(etcd) if each.id != own.id and not each.learner]
        if heirs:
            etcd.move_leader(heirs[0])


def _defragment(etcd: Etcd) -> None:
    own = etcd.status()
    step_down(etcd)
    if _full(etcd):
        # The API servers cannot compact, because they must write first.
        try:
            etcd.compact(own.revision, _LONGEST)
        except Refused as refusal:
            if "has been compacted" not in refusal.text:
                raise
    etcd.defragment(_LONGEST)
    say(f"defragmented etcd from {own.data_bytes} to {etcd.status().data_bytes} bytes")


def disarm(etcd: Etcd) -> None:
    """Disarms NOSPACE if all members that answer have room. OSError, ValueError."""
    full = _full(etcd)
    if full and all(each.data_bytes < _ROOM * each.quota_bytes for each in [etcd.status(), *_statuses(etcd)]):
        for member in full:
            etcd.disarm(member, "NOSPACE")
        say("disarmed NOSPACE")


def _full(etcd: Etcd) -> list[str]:
    return [member for member, alarm in etcd.alarms() if alarm == "NOSPACE"]


def _statuses(etcd: Etcd) -> list[Status]:
    found: list[Status] = []
    for member in etcd.members(linearizable=False):
        with suppress(OSError, ValueError):
            found.append(member_at(member.host).status())
    return found
