"""The duties of an instance that runs a member of etcd, stacked or external."""

import time
from collections.abc import Callable
from typing import Any

from quorate.agent.duty import Duty
from quorate.etcd import disk
from quorate.etcd.client import Etcd
from quorate.etcd.leader import Leader
from quorate.etcd.quota import follow_quota
from quorate.etcd.upkeep import Defragmentation, disarm
from quorate.kubeadm.renewal import ca_days_left, days_left, renew_certificates
from quorate.restore.duties import restore_duties

HOURLY = 3600


def member_duties(view: dict[str, Any], leader: Leader, lead: Callable[[], object]) -> list[Duty]:
    """`view`: this turn's result of `status.look`. `lead`: what the instance does while its member leads."""
    leads, joined = view["role"] == "leader", view["role"] != "none"
    return [
        Duty(
            "membership",
            lead,
            when=lambda: leads,
            report=lambda _: {"unreachable": sorted(leader.unreachable) if leads else []},
        ),
        Duty("data disk", disk.percent_used, report=lambda percent: {"diskPercent": percent}),
        Duty("growing the data disk", disk.grow, HOURLY, lambda: joined),
        Duty("renewing certificates", renew_certificates, HOURLY, lambda: joined, exclusive=True),
        *restore_duties(view),
    ]


def upkeep_duties(
    etcd: Etcd | None, view: dict[str, Any], defragmentation: Defragmentation, attributes: dict[str, str]
) -> list[Duty]:
    """`attributes`: the instance's metadata, or nothing until it is read."""
    quota = attributes.get("quorate-etcd-quota", "")
    return [
        Duty(
            "defragmentation",
            lambda: defragmentation.follow(etcd, attributes.get("quorate-defragmentation", "")),
            when=lambda: attributes,
            report=lambda _: {"defragmentation": defragmentation.report} if attributes else {},
        ),
        Duty("etcd quota", lambda: follow_quota(quota), when=lambda: quota, exclusive=True),
        Duty("disarming NOSPACE", lambda: etcd and disarm(etcd), when=lambda: view["role"] == "leader"),
    ]


def certificate_expiry(when: Callable[[], object]) -> Duty:
    """Reports the days until the first certificate and the first CA expire. `when`: whether any exist yet."""

    def days() -> dict[str, int | None]:
        return {"certificateDays": days_left(time.time()), "caDays": ca_days_left(time.time())}

    return Duty("certificates", days, 0, when, lambda fields: fields or {})
