"""Nodes of pools: counts them, takes the pods from those that are about to go, and forgets those that are gone."""

import re
import time
from collections.abc import Callable, Collection
from typing import Any

from quorate import peers, tls
from quorate.agent.autoscaling import Pace
from quorate.agent.lease import Lease
from quorate.journal import say
from quorate.program import ProgramFailed, answer
from quorate.settings import Settings, node_names

_NODES = "/api/v1/nodes"
# A table has a line for each Node, and not all that the cluster knows of it.
_TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io"
# The label that says of which pool a node is.
_POOL = "quorate.dev/pool"
# The label of a Node that takes no pods because its group is about to go. Another cordon is somebody else's.
_DRAINING = "quorate.dev/draining"
# All in seconds.
_COUNT_EVERY = 15
# A managed instance group may make an instance of the same name again.
_GONE_FOR = 60
# How long one node may take before others have their turn; it has more of them.
_TURN = 45
# Pods that should have ended so long ago are on a node that is down.
_DEAD_AFTER = 60
# As many as are reported.
_MOST_PODS = 5


class PoolNodes:
    """What one replica knows of them, and does for them while it has the Lease."""

    def __init__(self, settings: Settings, lease: Lease, kubeconfig: str):
        self._settings = settings
        self._lease = lease
        self._kubeconfig = kubeconfig
        # How many of each group are ready, and until when that is believed.
        self._counted: tuple[dict[str, int] | None, float] = (None, 0)
        self._gone_since: dict[str, float] = {}
        self._drained: set[str] = set()
        self._pace = Pace()
        # Pods that did not leave a node when that was tried last, by the node's name.
        self._stuck: dict[str, list[str]] = {}
        # For each group that this replica drains: how many nodes still have pods, and which of these do not go.
        self.draining: dict[str, dict[str, Any]] = {}

    def ready(self, api: tls.Client):
        """How many nodes of each group are ready. OSError, ValueError."""
        counts, until = self._counted
        if time.monotonic() >= until:
            counts = count(_table(api, _POOL), self._settings.cluster)
            self._counted = (counts, time.monotonic() + _COUNT_EVERY)
        return counts

    def tend(self, api: tls.Client, announced: Callable[[], Collection[str]], autoscaled: bool = False):
        """
        Sees to it that nodes of the groups that are `announced` have no pods, one node after another, until others are. Where the
        cluster is `autoscaled`, it leaves time for new nodes. OSError, ValueError, ProgramFailed.
        """
        groups = announced()
        if not self._lease.hold(api):
            self.draining = {}
            return
        names = [name for name, _ in _table(api, _POOL)]
        nodes = {group: [name for name in names if group_of(name, self._settings.cluster) == group] for group in groups}
        self._mark(api, {name for names in nodes.values() for name in names})
        self._tell(nodes)
        for name in [name for group in sorted(groups) for name in nodes[group] if name not in self._drained]:
            if announced() != groups or (autoscaled and not self._pace.allows_next(api, name)):
                return
            self._stuck[name] = self._drain(api, name)
            self._tell(nodes)

    def _tell(self, nodes: dict[str, list[str]]):
        known: dict[str, dict[str, Any]] = {}
        for group, names in nodes.items():
            left = [name for name in names if name not in self._drained]
            stuck = [pod for name in left for pod in self._stuck.get(name, [])]
            known[group] = {"nodes": len(left), "pods": stuck[:_MOST_PODS]}
        self.draining = known

    def _mark(self, api: tls.Client, going: set[str]):
        """Lets no more pods come to these nodes, and again to those that were to go before."""
        marked = {name for name, _ in _table(api, _DRAINING)}
        self._drained &= marked & going
        for name in sorted(going ^ marked):
            goes = name in going
            self._stuck.pop(name, None)
            say(f"{'cordoning' if goes else 'uncordoning'} the node {name}")
            # null takes a value away.
            labels = {_DRAINING: "true" if goes else None}
            change = {"metadata": {"labels": labels}, "spec": {"unschedulable": True if goes else None}}
            api.call("PATCH", f"{_NODES}/{name}", change, content_type="application/merge-patch+json")

    def _drain(self, api: tls.Client, name: str):
        """Pods that do not leave this node. OSError."""
        if not self._lease.hold(api):
            raise OSError("another replica drains nodes now")
        waits = (f"--timeout={_TURN}s", f"--skip-wait-for-delete-timeout={_DEAD_AFTER}")
        # The node goes, whoever has left a pod there without a controller, or data.
        options = ("--ignore-daemonsets", "--delete-emptydir-data", "--force", *waits)
        try:
            answer("kubectl", "drain", name, f"--kubeconfig={self._kubeconfig}", *options)
        except ProgramFailed as error:
            return pods_in(error.said)
        say(f"the node {name} is drained")
        self._drained.add(name)
        return []

    def forget(self, api: tls.Client, draining: Collection[str]):
        """
        Deletes Nodes whose instances are gone: their pods would be waited for for ever. A kubelet that lives does not make its Node
        again, so where DNS knows no node at all, only those of groups that are `draining` count as gone. OSError, ValueError.
        """
        now = time.monotonic()
        nodes = [(name, status, group_of(name, self._settings.cluster)) for name, status in _table(api, _POOL)]
        silent = {name: group for name, status, group in nodes if group and status.startswith("NotReady")}
        gone = [name for name, group in silent.items() if not peers.exists(self._settings, name, group[-1])]
        ready = [(name, group[-1]) for name, status, group in nodes if group and status.startswith("Ready")]
        # The autoscaler may have taken the last node.
        witnesses = ready or [(self._settings.name, self._settings.zone[-1])]
        if gone and not any(peers.exists(self._settings, name, letter) for name, letter in witnesses):
            gone = [name for name in gone if silent[name] in draining]
        self._gone_since = {name: self._gone_since.get(name, now) for name in gone}
        for name in gone:
            if now - self._gone_since[name] >= _GONE_FOR and self._lease.hold(api):
                api.call("DELETE", f"{_NODES}/{name}")
                say(f"deleted the Node of {name}, which is gone")


def _table(api: tls.Client, label: str):
    """Name and status of each Node that has a label, such as `Ready,SchedulingDisabled`. OSError, ValueError."""
    path = f"{_NODES}?labelSelector={label.replace('/', '%2F')}&includeObject=None"
    rows = api.call("GET", path, accept=_TABLE).get("rows") or []
    return [(str(row["cells"][0]), str(row["cells"][1])) for row in rows]


def count(rows: list[tuple[str, str]], cluster: str):
    """How many Nodes of each group are ready, by name and status."""
    counts: dict[str, int] = {}
    for name, status in rows:
        group = group_of(name, cluster)
        if group is not None:
            counts[group] = counts.get(group, 0) + (status.split(",")[0] == "Ready")
    return counts


def group_of(node: str, cluster: str):
    """
    The managed instance group that has made a node, as people call it: `general-b` of CLUSTER-general-b-x7k2. None for a machine that
    somebody has joined by hand.
    """
    found = re.match(node_names(cluster), node)
    return None if found is None else found[1]


def pods_in(text: str):
    """The pods that `kubectl drain` says it could not evict, or waited for in vain, each with its namespace."""
    found = re.findall(r'pods?[ /]"([^"]+)" (?:-n|in namespace) "([^"]+)"', text)
    return sorted({f"{namespace}/{pod}" for pod, namespace in found})
