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
    unreachable: Iterable[str] = (),
    certificate_days: int | None = None,
    disk_percent: int | None = None,
    extra_sans: Iterable[str] = (),
    etcd_servers: Iterable[str] = (),
    api_server: str | None = None,
    add_ons: Iterable[str] = (),
    granted: list[str] | None = None,
    balancers: list[str] | None = None,
    charts: dict[str, Any] | None = None,
    nodes: dict[str, int] | None = None,
    draining: dict[str, Any] | None = None,
):
    """
    The report as plain data. `view`: what this replica's etcd says, see `look`. `unreachable`: voters that do not answer.
    `certificate_days`: until the first certificate ends. `disk_percent`: how full the data disk is. None: not known.
    `extra_sans`: names that the cluster's file adds, and for which the API server answers. `etcd_servers`: hosts of the etcd nodes
    that it was started with. `add_ons`: those that are in the cluster as announced, and ready. `nodes`: how many nodes of each group
    are ready; None: not known. `draining`: of each group of nodes that this replica drains, how many nodes still have pods, and which
    pods do not go. `granted`: the add-ons that Google accepts. `balancers`: Services that a deletion waits for. `api_server`: the mark
    of the options that it runs with.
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
        "unreachable": sorted(unreachable) if view["role"] == "leader" else [],
        "certificateDays": certificate_days,
        "diskPercent": disk_percent,
        "dataBytes": view["data_bytes"],
        "extraSans": list(extra_sans),
        "etcdServers": sorted(etcd_servers),
        "apiServer": api_server,
        "addOns": list(add_ons),
        "granted": granted,
        "balancers": balancers,
        "charts": charts,
        "nodes": nodes,
        "draining": draining or {},
        "sequence": _next(),
    }


ABSENT = {"memberId": None, "role": "none", "members": (), "alarms": (), "data_bytes": None}


def look(etcd: Etcd):
    """This member's own view of etcd: plain data, with the members as it alone knows them. OSError, ValueError."""
    status = etcd.status()
    own = {"memberId": status.id, "data_bytes": status.data_bytes}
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
