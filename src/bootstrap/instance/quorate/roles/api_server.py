"""A replica of the control plane whose etcd runs on nodes of its own."""

import json
import os
import time

from quorate import metadata, tls
from quorate.agent import status
from quorate.roles.serving import ServingLoop, own_kubeadm
from quorate.kubeadm import away
from quorate.kubeadm.configuration import ADMIN
from quorate.kubeadm.renewal import days_left, renew_certificates
from quorate.roles.control_plane import boot

__all__ = ["Agent", "boot"]

# In seconds.
_CHORES_EVERY = 3600


class Agent(ServingLoop):
    """Reports the replica's state, and lets its API server know the etcd nodes that Terraform tells of."""

    def _turn(self):
        drained, serving = self._look()
        options = self._keep_options()
        # kubeadm writes it before the API server runs.
        begun = os.path.exists(ADMIN)
        ready = begun and tls.is_ready("127.0.0.1", self._settings.port)
        report = status.report(
            self._settings.name,
            status.ABSENT,
            drained=drained,
            reached=serving,
            accepts_endpoint=self._traffic.accepted,
            api_ready=ready,
            api_server=options,
            certificate_days=self._try("certificates", lambda: days_left(time.time())) if begun else None,
            extra_sans=self._names(ready),
            granted=self._granted,
            balancers=self._balancers_left(ready),
            add_ons=self._keep_add_ons(ready),
            charts=self._keep_charts(ready),
            nodes=self._ready_nodes(ready),
            draining=self._drained_nodes(ready),
            etcd_servers=(self._try("etcd nodes", lambda: away.servers_in_use(self._settings)) if ready else None) or (),
        )
        self._try("report", lambda: metadata.write_guest_attribute(status.ATTRIBUTE, json.dumps(report)))
        self._approve_kubelets(ready)
        # Also where it is not ready: those that it knows may be gone.
        self._try("new etcd nodes", lambda: away.follow(self._settings))
        if not ready:
            return
        self._try("nodes", self._tidy_nodes)
        self._keep_names()
        if self._is_due("chores", _CHORES_EVERY):
            self._try("chores", lambda: renew_certificates(own_kubeadm(self._settings)))
            self._try("certificate for etcd", lambda: away.issue_certificate(self._settings))
