"""What the agents of all replicas do, wherever their etcd is."""

import json
from collections.abc import Iterable
from dataclasses import replace

from quorate import packages, tls
from quorate.agent import backends, balancers
from quorate.agent.add_ons import AddOns
from quorate.agent.autoscaling import AUTOSCALER, name_instances
from quorate.agent.charts import Charts
from quorate.agent.grants import Grants
from quorate.agent.helm import Helm
from quorate.agent.kubelet_certificates import KubeletCertificates
from quorate.agent.lease import Lease
from quorate.agent.loop import Loop
from quorate.agent.nodes import Nodes
from quorate.agent.pool_nodes import PoolNodes
from quorate.endpoint.traffic import Traffic
from quorate.etcd.client import Member
from quorate.journal import say
from quorate.kubeadm import api_certificate, api_options
from quorate.kubeadm.commands import Kubeadm
from quorate.kubeadm.configuration import ADMIN
from quorate.kubeadm.workers import ADD_ON, Workers
from quorate.metadata_guard import guard_metadata
from quorate.settings import Settings, current_settings

# In seconds.
_NODES_EVERY = 20
_POOLS_EVERY = 20
_BACKENDS_EVERY = 30
_PROVIDER_IDS_EVERY = 120
_SETTINGS_EVERY = 60
_NAMES_EVERY = 60
_KUBELETS_EVERY = 10
_CHARTS_EVERY = 10


class ServingLoop(Loop):
    """The loop of an instance with an API server."""

    def __init__(self, settings: Settings):
        super().__init__()
        self._settings = settings
        self._traffic = Traffic(settings)
        self._nodes = Nodes()
        self._workers = Workers(settings)
        self._lease = lease = Lease(settings.name)
        self._kept = AddOns(lease, ADMIN)
        self._grants = Grants()
        # The add-ons that Google accepts; None: not known yet.
        self._granted: list[str] | None = None
        self._balancers: list[str] | None = None
        self._pool_nodes = PoolNodes(settings, lease, ADMIN)
        self._kubelets = KubeletCertificates(settings)
        # The add-ons that are known to be there, and what was announced then.
        self._there: tuple[Iterable[str], str | None] = ((), None)
        self._releases = Charts(lease, Helm(ADMIN))
        # How the charts stand, by what was announced then.
        self._released: dict[str | None, dict[str, str | None] | None] = {}

    def _look(self):
        """Whether the replica is drained, and whether clients arrive. Ends the program where its settings have changed."""
        if self._is_due("settings", _SETTINGS_EVERY) and self._try("settings", current_settings) not in (None, self._settings):
            # systemd starts this program again.
            raise SystemExit("the cluster's settings have changed")
        self._try("metadata guard", guard_metadata)
        return self._traffic.look()

    def _keep_options(self):
        """
        Gives the API server its options, also where it is down, and answers the mark of those that it runs with. Ask afterwards whether
        it is ready: else the old process might answer for a new one that fails.
        """
        self._try("options of the API server", lambda: api_options.follow(self._settings))
        return api_options.in_use(self._settings)

    def _names(self, ready: bool):
        """Those of the file's names for which the API server answers."""
        return (self._try("names", lambda: api_certificate.names_served(self._settings)) if ready else None) or ()

    def _keep_add_ons(self, ready: bool):
        """Those that are in the cluster as announced, and ready, as far as is known. Nothing waits for kubectl."""
        announced = self._add_ons
        if ready and announced is not None:
            self._in_background("keeping add-ons", lambda: self._keep(announced))
        if ready and backends.CONTROLLER in (self._granted or ()):
            self._in_background("backends", lambda: backends.refresh(tls.api_client(ADMIN), self._lease), _BACKENDS_EVERY)
        names, known = self._there
        return names if known == announced else ()

    def _keep(self, announced: str):
        self._try("workers", lambda: self._workers.follow(json.loads(announced or "{}")))
        names = self._try("add-ons", lambda: self._keep_allowed(tls.api_client(ADMIN), announced))
        self._there = (names or (), announced)

    def _keep_allowed(self, api: tls.Client, announced: str):
        allowed, granted = self._grants.allowed(api, announced)
        if granted != self._granted:
            # What was ready while it was off has yet to start.
            self._there, self._granted = ((), None), granted
        return self._kept.keep(api, allowed)

    def _balancers_left(self, ready: bool):
        """Services that still have load balancers, if this replica must delete them; else None. Nothing waits for that."""
        if ready and balancers.ADD_ON in json.loads(self._add_ons or "{}"):
            self._in_background("deleting load balancers", self._delete_balancers)
        else:
            self._balancers = None
        return self._balancers

    def _delete_balancers(self):
        self._balancers = self._try("load balancers", lambda: balancers.delete_all(tls.api_client(ADMIN)))

    def _keep_charts(self, ready: bool):
        """Why each chart is not ready; None as a whole while that is not known. Nothing waits for Helm."""
        announced = self._charts
        if ready and announced is not None:
            self._in_background("keeping charts", lambda: self._release(announced), _CHARTS_EVERY)
        return self._released.get(announced) if ready else None

    def _release(self, announced: str):
        self._released = {announced: self._try("charts", lambda: self._releases.keep(tls.api_client(ADMIN), announced))}

    def _ready_nodes(self, ready: bool):
        """How many nodes of each pool are ready; None where nobody may join, or this replica does not know."""
        if not ready or not self._admits():
            return None
        return self._try("nodes of pools", lambda: self._pool_nodes.ready(tls.api_client(ADMIN)))

    def _admits(self):
        """Whether nodes may join, according to this replica's metadata."""
        return ADD_ON in json.loads(self._add_ons or "{}")

    def _drained_nodes(self, ready: bool):
        """What this replica knows of the groups of nodes that pods have to leave. Nothing waits for that."""
        groups = self._announced.draining
        if not ready:
            # Another replica may drain them by now.
            return {}
        if groups or self._admits():
            self._in_background("pools", self._tend, _POOLS_EVERY)
        return {group: known for group, known in self._pool_nodes.draining.items() if group in groups}

    def _tend(self):
        self._try("nodes that are gone", lambda: self._pool_nodes.forget(tls.api_client(ADMIN), self._announced.draining))
        autoscaled = AUTOSCALER in json.loads(self._add_ons or "{}")
        if autoscaled and self._is_due("provider IDs", _PROVIDER_IDS_EVERY):
            self._try("provider IDs", lambda: name_instances(tls.api_client(ADMIN), self._settings))
        self._try("drains", lambda: self._pool_nodes.tend(tls.api_client(ADMIN), lambda: self._announced.draining, autoscaled))

    def _approve_kubelets(self, ready: bool):
        """Lets kubelets have the certificates that they ask for. Nothing waits for that."""
        if ready:
            self._in_background("certificates of kubelets", lambda: self._kubelets.approve(tls.api_client(ADMIN)), _KUBELETS_EVERY)

    def _keep_names(self):
        """Gives the API server a certificate for all names, where it has another."""
        if not api_certificate.is_current(self._settings) and self._is_due("issue", _NAMES_EVERY):
            self._try("issue", lambda: api_certificate.issue(own_kubeadm(self._settings), self._settings))

    def _tidy_nodes(self, members: Iterable[Member] = ()):
        """Deletes Nodes of replicas that are gone, now and then. OSError, ValueError."""
        if self._is_due("nodes", _NODES_EVERY):
            for name in self._nodes.tidy(tls.api_client(ADMIN), members, self._announced):
                say(f"deleted the Node of {name}, which is gone")


def own_kubeadm(settings: Settings):
    """For a replica that has joined: kubeadm works only for versions that are about as old as itself."""
    version = packages.kept(settings.kubernetes_version)
    return Kubeadm(replace(settings, kubernetes_version=version), "unused")
