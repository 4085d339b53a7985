"""What the agents of all replicas do, wherever their etcd is."""

import json
from collections.abc import Iterable
from dataclasses import replace

from quorate import tls
from quorate.agent import backends, balancers
from quorate.agent.add_ons import AddOns
from quorate.agent.autoscaling import AUTOSCALER, name_instances, scalable_groups
from quorate.agent.charts import Charts
from quorate.agent.drain.drains import Drains
from quorate.agent.duty import Duty
from quorate.agent.grants import Grants
from quorate.agent.helm import Helm
from quorate.agent.kubelet_certificates import KubeletCertificates
from quorate.agent.lease import Lease
from quorate.agent.loop import Loop
from quorate.agent.node_agents import count_behind
from quorate.agent.nodes import Nodes
from quorate.agent.pool_nodes import FLANNEL, PoolNodes
from quorate.endpoint.traffic import Traffic
from quorate.etcd.client import Member
from quorate.install import mirrors, packages
from quorate.journal import say
from quorate.kubeadm import api_certificate, api_options
from quorate.kubeadm.commands import Kubeadm
from quorate.kubeadm.configuration import ADMIN
from quorate.kubeadm.workers import ADD_ON, Workers
from quorate.metadata_guard import guard_metadata
from quorate.metrics.server import Metrics
from quorate.roles.loopback import Loopback
from quorate.settings import Settings, current_settings
from quorate.upgrade.control_plane import ControlPlane
from quorate.upgrade.duty import Upgrades
from quorate.upgrade.etcd import EtcdMember
from quorate.upgrade.kubelet import Kubelet
from quorate.upgrade.obstacles import obstacle_duties

# In seconds.
_NODES_EVERY = 20
_POOLS_EVERY = 20
_BACKENDS_EVERY = 30
_PROVIDER_IDS_EVERY = 120
_SETTINGS_EVERY = 60
_NAMES_EVERY = 60
_KUBELETS_EVERY = 10
_CHARTS_EVERY = 10
_LOOPBACK_EVERY = 600


class ServingLoop(Loop):
    """The loop of an instance with an API server."""

    def __init__(self, settings: Settings):
        super().__init__()
        self._settings = settings
        # Whether the API server was ready in this turn.
        self._ready = False
        self._traffic = Traffic(settings)
        self._nodes = Nodes()
        self._workers = Workers(settings)
        self._lease = lease = Lease(settings.name)
        self._kept = AddOns(lease, ADMIN)
        self._grants = Grants()
        # The add-ons that Google accepts; None: not known yet.
        self._granted: list[str] | None = None
        self._pool_nodes = PoolNodes(settings, lease)
        self._drains = Drains(settings.cluster, lease)
        self._loopback = Loopback(settings)
        self._kubelets = KubeletCertificates(settings)
        # The add-ons that are known to be there, and what was announced then.
        self._there: tuple[Iterable[str], str | None] = ((), None)
        self._releases = Charts(lease, Helm(ADMIN))
        self._metrics = Metrics(self, settings.port)
        member = [EtcdMember(settings, is_stacked=True)] if settings.etcd_version else []
        self._upgrades = Upgrades(settings, [ControlPlane(settings), Kubelet(settings, has_node=True), *member])

    def _look(self):
        """Whether the replica is drained, and whether clients arrive. Ends the program where its settings have changed."""
        if self._is_due("settings", _SETTINGS_EVERY) and self._try("settings", current_settings) not in (None, self._settings):
            self._exit("the cluster's settings have changed")
        self._try("metadata guard", guard_metadata)
        return self._traffic.look()

    def _keep_options(self):
        """
        Gives the API server its options, also where it is down, and answers the mark of those that it runs with. Ask afterwards whether
        it is ready: else the old process might answer for a new one that fails.
        """
        self._try("updating API server options", lambda: api_options.follow(self._settings))
        return api_options.in_use(self._settings)

    def _names(self):
        """Those of the file's names for which the API server answers."""
        return (self._try("names", lambda: api_certificate.names_served(self._settings)) if self._ready else None) or ()

    def _duties(self) -> list[Duty]:
        ready, add_ons, charts = self._ready, self._add_ons, self._charts
        groups = self._announced.draining
        has_pools = lambda: ready and (groups or self._has(ADD_ON))
        return [
            Duty("reconciling add-ons", lambda: self._keep(add_ons or ""), 0, lambda: ready and add_ons is not None, self._add_ons_report),
            Duty(
                "backends",
                lambda: backends.refresh(_api(), self._lease),
                _BACKENDS_EVERY,
                lambda: ready and backends.CONTROLLER in (self._granted or ()),
            ),
            Duty(
                "load balancers",
                lambda: balancers.delete_all(_api()),
                when=lambda: ready and self._has(balancers.ADD_ON),
                report=lambda services: {"balancers": services},
            ),
            Duty(
                "charts",
                lambda: {charts: self._releases.keep(_api(), charts or "")},
                _CHARTS_EVERY,
                lambda: ready and charts is not None,
                # A result for an earlier announcement does not count.
                lambda results: {"charts": (results or {}).get(charts)},
            ),
            Duty(
                "counting ready nodes",
                lambda: self._pool_nodes.ready(_api(), self._has(FLANNEL)),
                when=lambda: ready and self._has(ADD_ON),
                report=lambda counts: {"nodes": counts},
            ),
            Duty("deleting stale Nodes", lambda: self._pool_nodes.forget(_api(), groups), _POOLS_EVERY, has_pools),
            Duty("provider IDs", lambda: name_instances(_api(), self._settings), _PROVIDER_IDS_EVERY, lambda: ready and self._has(AUTOSCALER)),
            Duty(
                "autoscaler",
                lambda: scalable_groups(_api(), self._settings.cluster),
                when=lambda: ready and self._has(AUTOSCALER),
                report=lambda scalable: {"autoscaler": scalable},
            ),
            Duty(
                "drains",
                lambda: self._drains.run(_api(), lambda: self._announced.draining, self._has(AUTOSCALER)),
                _POOLS_EVERY,
                has_pools,
                # If this replica is not ready, another one may drain them by now.
                lambda _: {"draining": {group: known for group, known in self._drains.report.items() if ready and group in groups}},
            ),
            Duty(
                "counting outdated node agents",
                lambda: count_behind(_api(), self._settings.cluster),
                _POOLS_EVERY,
                lambda: ready and self._has(ADD_ON),
                lambda counts: {"nodeAgents": counts},
            ),
            Duty("approving kubelet CSRs", lambda: self._kubelets.approve(_api()), _KUBELETS_EVERY, lambda: ready),
            Duty("loopback certificate", lambda: self._loopback.renew(_api(), self._announced), _LOOPBACK_EVERY, lambda: ready),
            Duty("mirrors", mirrors.follow, mirrors.FOLLOW_EVERY),
            self._metrics.duty(),
            self._upgrades.duty(),
            *obstacle_duties(ready),
        ]

    def _has(self, add_on: str):
        """True if this replica's metadata announces the add-on."""
        return add_on in json.loads(self._add_ons or "{}")

    def _add_ons_report(self, _: None):
        """Those that are in the cluster as announced, and ready, as far as is known."""
        names, known = self._there
        return {"addOns": list(names) if known == self._add_ons else [], "granted": self._granted}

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

    def _issuing(self, possible: bool):
        """The duty that gives the API server a certificate for all names, if it has another."""
        settings = self._settings
        return Duty(
            "issue",
            lambda: api_certificate.issue(own_kubeadm(settings), settings),
            _NAMES_EVERY,
            lambda: possible and not api_certificate.is_current(settings),
            exclusive=True,
        )

    def _tidy_nodes(self, members: Iterable[Member] = ()):
        """Deletes Nodes of replicas that are gone, now and then. OSError, ValueError."""
        if self._is_due("tidy nodes", _NODES_EVERY):
            for name in self._nodes.tidy(tls.api_client(ADMIN), members, self._announced):
                say(f"deleted the Node of {name}, whose instance no longer exists")


def _api():
    return tls.api_client(ADMIN)


def own_kubeadm(settings: Settings):
    """For a replica that has joined: kubeadm works only for versions that are about as old as itself."""
    version = packages.kept(settings.kubelet_version or settings.kubernetes_version)
    return Kubeadm(replace(settings, kubernetes_version=version), "unused")
