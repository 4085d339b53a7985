"""
Restarts an API server before its loopback certificate ends. The server calls itself with that certificate, which it
makes when it starts, keeps only in memory, and never renews. It lasts three years.
"""

import socket
import ssl
import time

from quorate import peers, tls
from quorate.agent.lease import Lease
from quorate.journal import say
from quorate.program import terminate
from quorate.settings import AnnouncedMembers, Settings

_SERVER_NAME = "apiserver-loopback-client"
# From then on it restarts as soon as all other replicas can serve its clients.
_DUE_DAYS = 180
# From then on it restarts without them: a short outage is better than a lasting one.
_URGENT_DAYS = 14


class Loopback:
    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        # Replicas that started together are due together.
        self._lease = Lease(settings.name, "quorate-restart")

    def renew(self, api: tls.Client, announced: AnnouncedMembers, now: float | None = None) -> bool:
        """Restarts the API server if it is due and it is its turn, and returns true then. OSError, ValueError."""
        days = int((self._end() - (now or time.time())) // 86400)
        if days >= _DUE_DAYS or not self._lease.hold(api):
            return False
        if days >= _URGENT_DAYS and not self._others_serve(announced):
            return False
        say(f"restarting the API server: its loopback certificate expires in {days} days")
        # The server drains itself: it fails /readyz for shutdown-delay-duration, then finishes its requests.
        # The kubelet starts it again.
        terminate("kube-apiserver", f"--advertise-address={self._settings.ip}")
        return True

    def _end(self) -> float:
        """Returns the certificate's end in seconds since the epoch. Only the server knows its issuer."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        with socket.create_connection(("127.0.0.1", self._settings.port), timeout=5) as plain:
            with context.wrap_socket(plain, server_hostname=_SERVER_NAME) as secure:
                return tls.end_of(ssl.DER_cert_to_PEM_cert(secure.getpeercert(binary_form=True) or b""))

    def _others_serve(self, announced: AnnouncedMembers) -> bool:
        """True if there are other replicas, all of them are ready, and no member is being removed."""
        names = announced.replicas - {self._settings.name}
        ready = {peer.name for peer in peers.find(self._settings, names) if tls.is_ready(peer.ip, self._settings.port)}
        return bool(names) and ready == names and not announced.remove
