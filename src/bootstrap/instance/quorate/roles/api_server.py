"""A replica of the control plane whose etcd runs on nodes of its own."""

import os

from quorate import tls
from quorate.agent import status
from quorate.agent.duty import Duty
from quorate.roles.member import HOURLY, certificate_expiry
from quorate.roles.serving import ServingLoop, own_kubeadm
from quorate.kubeadm import away
from quorate.kubeadm.configuration import ADMIN
from quorate.kubeadm.renewal import renew_certificates
from quorate.restore.duties import proof
from quorate.roles.control_plane import boot

__all__ = ["Agent", "boot"]


class Agent(ServingLoop):
    """Reports the replica's state, and lets its API server know the etcd nodes that Terraform tells of."""

    def _observe(self):
        drained, serving = self._look()
        options = self._keep_options()
        # kubeadm writes it before the API server runs.
        self._ready = os.path.exists(ADMIN) and tls.is_ready("127.0.0.1", self._settings.port)
        report = status.report(
            self._settings.name,
            status.ABSENT,
            drained=drained,
            reached=serving,
            accepts_endpoint=self._traffic.accepted,
            api_ready=self._ready,
            api_server=options,
            extra_sans=self._names(),
            etcd_servers=(self._try("etcd nodes", lambda: away.servers_in_use(self._settings)) if self._ready else None) or (),
        )
        # Also where it is not ready: those that it knows may be gone. No duty, because `_keep_options` edits the same manifest.
        self._try("updating etcd endpoints", lambda: away.follow(self._settings))
        return report

    def _duties(self):
        settings, ready = self._settings, lambda: self._ready
        return [
            *super()._duties(),
            proof(),
            certificate_expiry(lambda: os.path.exists(ADMIN)),
            self._issuing(self._ready),
            Duty("nodes", self._tidy_nodes, when=ready),
            Duty("renewing certificates", lambda: renew_certificates(own_kubeadm(settings)), HOURLY, ready, exclusive=True),
            Duty("issuing the etcd client certificate", lambda: away.issue_certificate(settings), HOURLY, ready, exclusive=True),
        ]
