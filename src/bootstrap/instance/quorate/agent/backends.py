"""
Brings nodes that were made again back into the internal load balancers of Services. The old instance has left their groups, and the
controller looks at these only when the list of Nodes changes. So one Node is left out of that list for a moment.
"""

from typing import Any

from quorate import tls
from quorate.agent.lease import Lease

CONTROLLER = "cloud-controller-manager"
_EXCLUDED = "node.kubernetes.io/exclude-from-external-load-balancers"
# The ID of a Node's boot when it was last looked at.
_BOOT = "quorate.dev/boot"
_LEFT_OUT = "quorate.dev/left-out"


def refresh(api: tls.Client, lease: Lease):
    """One step of it; any replica can take the next. OSError, ValueError."""
    if not lease.hold(api):
        return
    is_due = True
    for node in api.call("GET", "/api/v1/nodes?labelSelector=quorate.dev%2Fpool", timeout=30)["items"]:
        notes, boot = node["metadata"].get("annotations", {}), node["status"]["nodeInfo"]["bootID"]
        if _LEFT_OUT in notes:
            _change(api, node, {_LEFT_OUT: None}, {_EXCLUDED: None})
        elif notes.get(_BOOT, boot) != boot and is_due and _EXCLUDED not in node["metadata"]["labels"]:
            _change(api, node, {_BOOT: boot, _LEFT_OUT: "true"}, {_EXCLUDED: "true"})
            is_due = False
        elif notes.get(_BOOT) != boot:
            _change(api, node, {_BOOT: boot}, {})


def _change(api: tls.Client, node: dict[str, Any], annotations: dict[str, str | None], labels: dict[str, str | None]):
    change = {"metadata": {"annotations": annotations, "labels": labels}}
    api.call("PATCH", f"/api/v1/nodes/{node['metadata']['name']}", change, content_type="application/merge-patch+json")
