"""Turns the report into Prometheus' text format."""

import json
from collections.abc import Iterator
from typing import Any

_DAY = 86400


def render(report: dict[str, Any], attributes: dict[str, str]) -> str:
    """Leaves out unknown values. `attributes`: the instance's metadata."""
    lines: list[str] = []
    for name, text, values in _gauges(report, attributes):
        lines += [f"# HELP quorate_{name} {text}.", f"# TYPE quorate_{name} gauge"]
        series = values if isinstance(values, dict) else {"": values}
        lines += [f"quorate_{name}{labels} {float(value)}" for labels, value in series.items() if value is not None]
    return "\n".join([*lines, ""])


def _gauges(report: dict[str, Any], attributes: dict[str, str]) -> Iterator[tuple[str, str, Any]]:
    get = report.get
    yield "agent_info", "The agent that runs", {f'{{version="{get("agent") or ""}"}}': 1}
    for name, days in (("certificate", get("certificateDays")), ("ca", get("caDays"))):
        yield f"{name}_remaining_seconds", "Time until the first one expires", days and days * _DAY
    if not attributes["quorate-role"].startswith("etcd"):
        yield "api_ready", "Whether the API server is ready", get("apiReady") and get("acceptsEndpoint")
        yield "drained", "Whether the endpoint sends no traffic", get("drained")
    if get("voters"):
        voters = len(report["voters"])
        reachable = voters - len(report["unreachable"]) if get("role") == "leader" else None
        yield "etcd_voters", "Voting members", voters
        yield "etcd_reachable_voters", "Voters that answer the leader", reachable
        alarms = {f'{{alarm="{each}"}}': each in report["alarms"] for each in ("NOSPACE", "CORRUPT")}
        yield "etcd_alarm", "Whether the member has the alarm", alarms
    if "quorate-backup" in attributes:
        age = (get("backup") or {}).get("ageSeconds")
        yield "backup_age_seconds", "Age of the newest backup", age
        every = json.loads(attributes["quorate-backup"])["everySeconds"]
        yield "backup_interval_seconds", "Time between backups", every
    if get("nodes") is not None:
        pools = json.loads(attributes["quorate-monitoring"])["pools"].items()
        yield "pool_wanted_nodes", "The pool's size or minimum", {f'{{pool="{pool}"}}': size for pool, size in pools}
        # A group such as general-2-b belongs to the pool general.
        ready = {
            f'{{pool="{pool}"}}': sum(count for group, count in report["nodes"].items() if group.startswith(f"{pool}-"))
            for pool, _ in pools
        }
        yield "pool_ready_nodes", "The pool's ready nodes", ready
