"""Every later replica: becomes a learner and then a voter, with a live peer's help (A13, C1)."""

import os
import time
from collections.abc import Iterable

from quorate import peers, tls
from quorate.etcd.identity import Identity
from quorate.kubeadm.place import place_of_etcd
from quorate.journal import Halt, Wait, say
from quorate.kubeadm import api_certificate, keys
from quorate.kubeadm.commands import Kubeadm, use_local_api
from quorate.kubeadm.configuration import ADMIN
from quorate.kubeadm.initialise import start
from quorate.program import ProgramFailed, read_file, run
from quorate.secret_manager import Secrets
from quorate.settings import Settings, read_announced

# In seconds. Replicas that restart are back before.
_ALONE_AFTER = 120


def join(settings: Settings, identity: Identity):
    """Joins the cluster, however long that takes. Halt where a member of this name or address exists already."""
    wait = Wait()
    etcd = place_of_etcd(settings)
    if etcd.has_joined(identity):
        # The others may have no quorum without this voter: it comes up before anybody is asked.
        run("systemctl", "start", "kubelet")
    else:
        # Whoever votes may have lost the right to read them since.
        keys.restore(Secrets(settings.project, settings.cluster), wait)
        etcd.prepare(settings, wait)
    kubeadm = Kubeadm(settings, "unused")
    while True:
        try:
            peer = _peer(settings, wait)
            if peer is None:
                _revive(settings, identity, kubeadm, wait)
                break
            # Minted from the CA: no token and no upload of certificates has to be alive for this.
            _mint(kubeadm, peer, etcd.CERTIFICATES)
            api_certificate.issue(kubeadm, settings)
            etcd.admit(settings, identity, peer, wait)
            say(f"joining the cluster through {peer}")
            _join(settings, identity, kubeadm)
            break
        except (ProgramFailed, OSError, ValueError) as error:
            wait.because(f"joining failed: {error}")
    use_local_api(settings)
    etcd.settle(settings)
    while not tls.is_ready(settings.ip, settings.port):
        wait.because("the API server is not ready yet")
    identity.advance("member")


def _join(settings: Settings, identity: Identity, kubeadm: Kubeadm):
    if place_of_etcd(settings).has_joined(identity):
        run("systemctl", "start", "kubelet")
        kubeadm.finish_join()
        return
    begun = identity.phase == "join-begun"
    if begun:
        # A kubelet that an earlier attempt has started would bring its Node back.
        run("systemctl", "stop", "kubelet")
    peers.delete_node(settings, ADMIN)
    identity.advance("join-begun")
    kubeadm.join(begun)


def _revive(settings: Settings, identity: Identity, kubeadm: Kubeadm, wait: Wait):
    """Starts the API server of a cluster that has lost all of them, and whose etcd has everything."""
    say("no replica is running, but etcd has the cluster's data: starting the API server with the stored keys")
    resumed = identity.phase == "join-begun"
    identity.advance("join-begun")
    # An earlier attempt may have left one that goes to a replica which is gone.
    if os.path.exists(ADMIN):
        os.remove(ADMIN)
    api_certificate.issue(kubeadm, settings)
    # The cluster has its own add-ons and settings, which people may have changed.
    start(settings, kubeadm, resumed, wait, ("addon", "upload-config"))


def _peer(settings: Settings, wait: Wait):
    """The address of a replica that is alive; None where for a while there is none, and none is needed."""
    since = time.monotonic()
    while True:
        announced = read_announced()
        if settings.name in announced.remove:
            raise Halt("this replica is marked for removal: not joining")
        peer = peers.live_peer(settings, announced.replicas)
        if peer is not None:
            return peer
        if time.monotonic() - since > _ALONE_AFTER and place_of_etcd(settings).holds_cluster(settings):
            return None
        wait.because("no other replica is ready")


def _mint(kubeadm: Kubeadm, peer: str, certificates: Iterable[str]):
    """Certificates of this replica's own, and an admin.conf that goes to the peer."""
    for certificate in certificates:
        kubeadm.init_phase("certs", certificate)
    if f"//{peer}:" not in (read_file(ADMIN) or ""):
        # kubeadm would keep a file that goes to another server.
        if os.path.exists(ADMIN):
            os.remove(ADMIN)
        kubeadm.init_phase("kubeconfig", "admin", endpoint=peer)
