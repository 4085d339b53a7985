"""A replica of the control plane: kubeadm's components with a member of etcd beside them."""

import os
import time
from dataclasses import replace

from quorate import tls
from quorate.agent import status
from quorate.agent.duty import Duty
from quorate.agent.loop import PERIOD
from quorate.install import packages
from quorate.roles.member import certificate_expiry, member_duties, upkeep_duties
from quorate.roles.serving import ServingLoop, own_kubeadm
from quorate.backup.duty import Backups
from quorate.endpoint import endpoint_of
from quorate.etcd import manifest
from quorate.etcd.client import Etcd, member_at
from quorate.etcd.identity import is_etcd_settled
from quorate.etcd.leader import Idleness, Leader
from quorate.etcd.takeover import Takeover
from quorate.etcd.upkeep import Defragmentation
from quorate.kubeadm.place import place_of_etcd
from quorate.journal import Halt, say
from quorate.kubeadm import api_options
from quorate.kubeadm.initialise import initialise
from quorate.kubeadm.join import join
from quorate.kubeadm.renewal import renew_at_boot
from quorate.metadata_guard import guard_metadata
from quorate.program import ProgramFailed, remove_drafts, run
from quorate.restore import seed
from quorate.roles.started import let_the_kubelet_start
from quorate.settings import Settings
from quorate.upgrade.duty import mark_as_new

# The first thing there is of etcd on a replica.
_CERTIFICATE = "/etc/kubernetes/pki/etcd/healthcheck-client.crt"


def boot(settings: Settings):
    """Goes on from wherever this replica's data disk says that it is. Halt, ProgramFailed."""
    # A replica starts at its kubelet's version. The agent upgrades its control plane afterwards.
    settings = replace(settings, kubernetes_version=settings.kubelet_version or settings.kubernetes_version)
    order = seed.prepare(settings)
    identity = place_of_etcd(settings).claimed(settings)
    remove_drafts(manifest.MANIFESTS)
    if identity.phase == "member":
        _guard_member()
    else:
        mark_as_new()
        api_options.follow(settings)
        packages.install(settings.kubernetes_version, endpoint_of(settings).PACKAGES)
        guard_metadata()
    let_the_kubelet_start()
    if identity.phase == "member":
        _start_member(settings)
    elif order:
        seed.start_replica(settings, identity, order)
    elif settings.role == "init" and identity.phase in ("claimed", "init-begun"):
        initialise(settings, identity)
    elif settings.role == "join" and identity.phase in ("claimed", "join-begun"):
        join(settings, identity)
    else:
        raise Halt(f"role {settings.role!r} conflicts with the data disk's phase {identity.phase!r}")
    run("systemctl", "enable", "kubelet")
    say(f"replica {settings.name} of cluster {settings.cluster} is up")


def _guard_member():
    """Nothing keeps a member down: the others may have no quorum without it. The agent tries again."""
    try:
        guard_metadata()
    except (OSError, ProgramFailed) as error:
        say(f"pods may reach the metadata server: {error}")


def _start_member(settings: Settings):
    """Needs neither network nor packages: all replicas may be starting at once, with nobody else to ask."""
    place_of_etcd(settings).settle(settings)
    renew_at_boot(own_kubeadm(settings), settings.name)
    run("systemctl", "start", "kubelet")


class Agent(ServingLoop):
    """Reports the replica's state, and keeps etcd's membership as Terraform tells it."""

    def __init__(self, settings: Settings):
        super().__init__(settings)
        self._leader = Leader(settings.name)
        self._takeover = Takeover(3 * PERIOD)
        self._backups = Backups(settings)
        self._defragmentation = Defragmentation()
        self._local: Etcd | None = None
        self._view = status.ABSENT
        self._idleness = Idleness()
        self._idle = self._serving = False

    def _observe(self):
        drained, self._serving = self._look()
        self._idle = self._idleness.judge(time.monotonic(), self.attributes, drained, self._serving)
        options = self._keep_options()
        local = self._local = member_at("127.0.0.1") if os.path.exists(_CERTIFICATE) and is_etcd_settled() else None
        self._view = (self._try("etcd", lambda: status.look(local)) if local else None) or status.ABSENT
        self._ready = local is not None and tls.is_ready("127.0.0.1", self._settings.port)
        return status.report(
            self._settings.name,
            self._view,
            drained=drained,
            reached=self._serving,
            accepts_endpoint=self._traffic.accepted,
            api_ready=self._ready,
            api_server=options,
            extra_sans=self._names(),
        )

    def _duties(self):
        local, view = self._local, self._view
        follows = view["role"] == "follower"
        votes = view["role"] in ("leader", "follower")
        return [
            *super()._duties(),
            *member_duties(view, self._leader, lambda: local and self._lead(local, view["memberId"])),
            Duty("takeover", lambda: local and self._takeover.act(local, self._announced), when=lambda: follows),
            certificate_expiry(lambda: local),
            self._backups.duty(local, view),
            *upkeep_duties(local, view, self._defragmentation, self.attributes),
            Duty("publishing traffic", lambda: local and self._leader.publish(local, self._serving), when=lambda: votes),
            self._issuing(view["role"] != "none"),
        ]

    def _lead(self, local: Etcd, own_id: str):
        self._tidy_nodes(self._leader.act(local, own_id, self._announced, self._idle))
