"""What a replica reports, as a guest attribute."""

import time
from collections.abc import Iterable
from typing import Any

from quorate.etcd.client import Etcd, Member

ATTRIBUTE = "quorate/status"

_sequence = 0


def report(
    name: str,
    view: dict[str, Any],
    *,
    drained: bool,
    reached: bool,
    accepts_endpoint: bool,
    api_ready: bool,
    extra_sans: Iterable[str] = (),
    etcd_servers: Iterable[str] = (),
    api_server: str | None = None,
):
    """
    The core of the report; duties add their fields (src/topology/status-report.ts has them all). `view`: what this replica's etcd
    says, see `look`. `extra_sans`: names that the cluster's file adds, and for which the API server answers. `etcd_servers`: hosts of
    the etcd nodes that it was started with. `api_server`: the mark of the options that it runs with.
    """
    return {
        "name": name,
        "memberId": view["memberId"],
        "role": view["role"],
        "voters": sorted(label(member) for member in view["members"] if not member.learner),
        "learners": sorted(label(member) for member in view["members"] if member.learner),
        "alarms": list(view["alarms"]),
        "drained": drained,
        "reached": reached,
        "apiReady": api_ready,
        "acceptsEndpoint": accepts_endpoint,
        "dataBytes": view["data_bytes"],
        "usedBytes": view.get("used_bytes"),
        "quotaBytes": view.get("quota_bytes"),
        "extraSans": list(extra_sans),
        "etcdServers": sorted(etcd_servers),
        "apiServer": api_server,
        # Defaults for roles without these duties: readers take a missing field for a sign of an earlier release.
        **dict.fromkeys(("certificateDays", "diskPercent", "granted", "balancers", "charts", "nodes")),
        "unreachable": [],
        "addOns": [],
        "draining": {},
        "sequence": _next(),
    }


ABSENT: dict[str, Any] = {"memberId": None, "role": "none", "members": (), "alarms": (), "data_bytes": None}


def look(etcd: Etcd):
    """This member's own view of etcd: plain data, with the members as it alone knows them. OSError, ValueError."""
    status = etcd.status()
    own = {"memberId": status.id, "data_bytes": status.data_bytes}
    own |= {"used_bytes": status.used_bytes, "quota_bytes": status.quota_bytes}
    if status.learner:
        # A learner answers nothing but this.
        return {**ABSENT, **own, "role": "learner"}
    members = etcd.members(linearizable=False)
    role = "none"
    if any(member.id == status.id for member in members):
        role = "leader" if status.leader == status.id else "follower"
    alarms = sorted({alarm for member, alarm in etcd.alarms() if member == status.id and alarm != "NONE"})
    return {**own, "role": role, "members": members, "alarms": tuple(alarms)}


def label(member: Member):
    """A member's name; its ID while it has never started."""
    return member.name or member.id


def _next():
    """Grows with every report, over restarts too."""
    global _sequence
    _sequence = max(_sequence + 1, int(time.time() * 1000))
    return _sequence
