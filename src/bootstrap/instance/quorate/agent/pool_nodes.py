"""Nodes of pools: counts those that are ready, and deletes those whose instances are gone."""

import re
import time
from collections import Counter
from collections.abc import Collection

from quorate import peers, tls
from quorate.agent import listing
from quorate.agent.add_ons import WITHOUT_PODS
from quorate.agent.lease import Lease
from quorate.journal import say
from quorate.settings import Settings, node_names

# The label that says of which pool a node is.
POOL_LABEL = "quorate.dev/pool"
FLANNEL = "flannel"
# All in seconds.
_COUNT_EVERY = 15
# A managed instance group may make an instance of the same name again.
_GONE_FOR = 60


class PoolNodes:
    """What one replica knows of them, and does for them while it has the Lease."""

    def __init__(self, settings: Settings, lease: Lease):
        self._settings = settings
        self._lease = lease
        # How many of each group are ready, and until when that is believed.
        self._counted: tuple[dict[str, int] | None, float] = (None, 0)
        self._gone_since: dict[str, float] = {}

    def ready(self, api: tls.Client, with_flannel: bool):
        """How many nodes of each group are ready. OSError, ValueError."""
        counts, until = self._counted
        if time.monotonic() >= until:
            counts = ready_counts(api, self._settings.cluster, with_flannel and not WITHOUT_PODS)
            self._counted = (counts, time.monotonic() + _COUNT_EVERY)
        return counts

    def forget(self, api: tls.Client, draining: Collection[str]):
        """
        Deletes Nodes whose instances are gone: their pods would be waited for for ever. A kubelet that lives does not make its Node
        again, so where DNS knows no node at all, only those of groups that are `draining` count as gone. OSError, ValueError.
        """
        now = time.monotonic()
        exists = lambda name, group: peers.exists(self._settings, name, group[-1])
        gone: dict[str, str] = {}
        # One ready node of each group shows whether DNS works.
        witnesses: dict[str, str] = {}
        for name, group, status in _nodes(api, self._settings.cluster):
            if status == "Ready":
                witnesses[group] = name
            elif status == "NotReady" and not exists(name, group):
                gone[name] = group
        # The autoscaler may have taken the last node.
        witnesses = witnesses or {self._settings.zone: self._settings.name}
        if gone and not any(exists(name, group) for group, name in witnesses.items()):
            gone = {name: group for name, group in gone.items() if group in draining}
        self._gone_since = {name: self._gone_since.get(name, now) for name in gone}
        for name in gone:
            if now - self._gone_since[name] >= _GONE_FOR and self._lease.hold(api):
                api.call("DELETE", f"{listing.NODES}/{name}")
                say(f"deleted the Node of {name}, whose instance no longer exists")


def ready_counts(api: tls.Client, cluster: str, with_flannel: bool = False):
    """
    Returns how many Nodes of each group are ready. With Flannel, its pod must be ready too: a kubelet reports Ready as soon as the
    pod's init container has written the network's configuration. OSError, ValueError.
    """
    counts: Counter[str] = Counter()
    unready: set[str] = set()
    for name, group, status in _nodes(api, cluster):
        counts[group] += status == "Ready"
        if status != "Ready":
            unready.add(name)
    if not with_flannel:
        return dict(counts)
    pods = listing.rows(api, "/api/v1/namespaces/kube-flannel/pods", labelSelector="app.kubernetes.io/name=flannel")
    hosts = (node for _, ready, status, _, _, _, node, *_ in pods if (ready, status) == ("1/1", "Running"))
    networked = Counter(group_of(node, cluster) for node in hosts if node not in unready)
    return {group: min(count, networked[group]) for group, count in counts.items()}


def _nodes(api: tls.Client, cluster: str):
    """Yields the name, group and status (`Ready`, `NotReady` or `Unknown`) of each Node of a pool."""
    for name, status, *_ in listing.rows(api, listing.NODES, labelSelector=POOL_LABEL):
        if group := group_of(name, cluster):
            yield name, group, status.split(",")[0]


def group_of(node: str, cluster: str):
    """
    The managed instance group that has made a node, as people call it: `general-b` of CLUSTER-general-b-x7k2. None for a machine that
    somebody has joined by hand.
    """
    found = re.match(node_names(cluster), node)
    return None if found is None else found[1]
