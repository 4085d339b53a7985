"""What replicas do for the cluster autoscaler (docs/decisions/0072)."""

import time

from quorate import peers, tls
from quorate.journal import say
from quorate.settings import Settings

AUTOSCALER = "cluster-autoscaler"
_WITHOUT_NODE = "/api/v1/pods?fieldSelector=spec.nodeName%3D"
_NAMES_ONLY = "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io"
# In seconds. A new node takes some minutes, and some pods fit none.
_PATIENCE = 600


def name_instances(api: tls.Client, settings: Settings):
    """Gives provider IDs to Nodes of earlier releases: a single Node without one stops the autoscaler. OSError, ValueError."""
    nodes = api.call("GET", "/api/v1/nodes?resourceVersion=0")["items"]
    names = [node["metadata"]["name"] for node in nodes if not node["spec"].get("providerID")]
    found = [(peer.name, peer.zone) for peer in peers.find(settings, names)] + [(settings.name, settings.zone)]
    for name in names:
        zones = [zone for each, zone in found if each == name]
        # It can never be changed.
        if len(zones) == 1:
            change = {"spec": {"providerID": f"gce://{settings.project}/{zones[0]}/{name}"}}
            api.call("PATCH", f"/api/v1/nodes/{name}", change, content_type="application/merge-patch+json")
            say(f"gave the Node {name} its provider ID")


class Pace:
    """Keeps drains from evicting pods faster than the autoscaler makes nodes for them."""

    def __init__(self):
        # Pods that had no node before the last drain, and when that was.
        self._before: set[str] = set()
        self._since = float("-inf")

    def allows_next(self, api: tls.Client):
        """Whether the pods that have come since the last drain have nodes, or have had their time. OSError, ValueError."""
        waiting = {pod["metadata"]["uid"] for pod in api.call("GET", _WITHOUT_NODE, accept=_NAMES_ONLY).get("items") or []}
        now = time.monotonic()
        if waiting - self._before and now - self._since < _PATIENCE:
            return False
        self._before, self._since = waiting, now
        return True
