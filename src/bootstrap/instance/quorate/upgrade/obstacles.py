"""Reports what in the cluster could stand in the way of an upgrade. Plans judge it (src/probe/upgrade)."""

import re
import shutil
from collections.abc import Iterable
from typing import Any

from quorate import tls
from quorate.agent import listing
from quorate.agent.duty import Duty
from quorate.kubeadm.configuration import ADMIN

# The report has room for a few names of each kind.
_MOST = 5
# In seconds. The metrics have some megabytes.
_EVERY = 120


def obstacle_duties(ready: bool) -> list[Duty]:
    """`ready`: whether the instance has an API server that answers."""
    return [
        Duty(
            "boot disk", lambda: shutil.disk_usage("/var/lib").free >> 20, report=lambda free: {"bootDiskFreeMiB": free}
        ),
        Duty("obstacles", _find, _EVERY, lambda: ready, lambda found: {"obstacles": found}),
    ]


def _find() -> dict[str, Any]:
    api = tls.api_client(ADMIN)
    with api.open("GET", "/metrics", None, 30) as metrics:
        lines = [
            line.decode() for line in metrics if line.startswith((b"apiserver_requested_", b"kubernetes_feature_"))
        ]
    webhooks = {
        each["metadata"]["name"]
        for kind in ("validating", "mutating")
        for each in listing.objects(api, f"/apis/admissionregistration.k8s.io/v1/{kind}webhookconfigurations")
        if any(webhook["failurePolicy"] == "Fail" for webhook in each.get("webhooks", []))
    }
    budgets = {
        "{namespace}/{name}".format(**each["metadata"])
        for each in listing.objects(api, "/apis/policy/v1/poddisruptionbudgets")
        if each["status"]["expectedPods"] > 0 and each["status"]["disruptionsAllowed"] == 0
    }
    found = {"apis": removed_apis(lines), "alpha": alpha_features(lines), "webhooks": webhooks, "budgets": budgets}
    return {kind: sorted(names)[:_MOST] for kind, names in found.items()}


def alpha_features(metrics: Iterable[str]) -> list[str]:
    """Returns the alpha feature gates that are on."""
    return re.findall(r'kubernetes_feature_enabled\{name="(\w+)",stage="ALPHA"\} 1', "".join(metrics))


def removed_apis(metrics: Iterable[str]) -> list[tuple[str, str]]:
    """Returns the deprecated APIs that were requested, each after the release that removes it."""
    lines = (line for line in metrics if line.startswith("apiserver_requested_deprecated_apis{"))
    found = (dict(re.findall(r'(\w+)="([^"]*)"', line)) for line in lines)
    name = "{resource}.{version}.{group}"
    return sorted(
        {(each["removed_release"], name.format(**each).rstrip(".")) for each in found if each["removed_release"]}
    )
