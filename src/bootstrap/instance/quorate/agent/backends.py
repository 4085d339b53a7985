"""
Brings nodes that were made again back into the internal load balancers of Services. The old instance has left their groups, and the
controller looks at these only when the list of Nodes changes. So one Node is left out of that list for a moment.
"""

from typing import Any

from quorate import tls
from quorate.agent import listing
from quorate.agent.drain import stages
from quorate.agent.lease import Lease
from quorate.agent.pool_nodes import POOL_LABEL

CONTROLLER = "cloud-controller-manager"
# The ID of a Node's boot when it was last looked at.
_BOOT = "quorate.dev/boot"
_LEFT_OUT = "quorate.dev/left-out"


def refresh(api: tls.Client, lease: Lease):
    """One step of it; any replica can take the next. OSError, ValueError."""
    if not lease.hold(api):
        return
    is_due = True
    for node in listing.objects(api, listing.NODES, labelSelector=POOL_LABEL):
        notes, boot = node["metadata"].get("annotations", {}), node["status"]["nodeInfo"]["bootID"]
        labels = node["metadata"]["labels"]
        # A drain that has begun meanwhile needs the label.
        if _LEFT_OUT in notes and labels.get(stages.LABEL) != stages.EXCLUDED:
            _change(api, node, {_LEFT_OUT: None}, {stages.EXCLUDE_LABEL: None})
        elif notes.get(_BOOT, boot) != boot and is_due and not labels.keys() & {stages.EXCLUDE_LABEL, stages.LABEL}:
            _change(api, node, {_BOOT: boot, _LEFT_OUT: "true"}, {stages.EXCLUDE_LABEL: "true"})
            is_due = False
        elif notes.get(_BOOT) != boot:
            _change(api, node, {_BOOT: boot}, {})


def _change(api: tls.Client, node: dict[str, Any], annotations: dict[str, str | None], labels: dict[str, str | None]):
    change = {"metadata": {"annotations": annotations, "labels": labels}}
    api.call("PATCH", f"/api/v1/nodes/{node['metadata']['name']}", change, content_type="application/merge-patch+json")
