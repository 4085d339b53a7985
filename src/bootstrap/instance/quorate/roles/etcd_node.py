"""An etcd node: a member of etcd, and nothing else."""

import os

from quorate.agent import status
from quorate.agent.duty import Duty
from quorate.agent.loop import PERIOD, Loop
from quorate.backup.duty import Backups
from quorate.etcd import apart, disk, manifest
from quorate.etcd.client import Etcd, member_at
from quorate.etcd.identity import claim, is_etcd_settled
from quorate.etcd.leader import Leader
from quorate.etcd.takeover import Takeover
from quorate.etcd.upkeep import Defragmentation
from quorate.install import mirrors, packages
from quorate.journal import Halt, say
from quorate.kubeadm import etcd_node as member
from quorate.kubeadm.renewal import attempt, renew_certificates
from quorate.metrics.server import Metrics
from quorate.program import remove_drafts, run
from quorate.restore import seed
from quorate.roles.member import certificate_expiry, member_duties, upkeep_duties
from quorate.roles.started import let_the_kubelet_start
from quorate.settings import Settings, current_settings
from quorate.upgrade.duty import Upgrades
from quorate.upgrade.etcd import EtcdMember
from quorate.upgrade.kubelet import Kubelet
from quorate.upgrade.obstacles import obstacle_duties

# The first thing there is of etcd on a node.
_CERTIFICATE = "/etc/kubernetes/pki/etcd/healthcheck-client.crt"


def boot(settings: Settings):
    """Goes on from wherever this node's data disk says that it is. Halt, ProgramFailed."""
    disk.mount_data_disk()
    order = seed.prepare(settings)
    identity = claim(settings)
    remove_drafts(manifest.MANIFESTS)
    if identity.phase != "member":
        packages.install(settings.kubernetes_version)
        member.configure_kubelet()
    let_the_kubelet_start()
    if identity.phase == "member":
        attempt(renew_certificates)
        run("systemctl", "start", "kubelet")
    elif order:
        seed.start_etcd_node(settings, identity, order)
    elif settings.role == "etcd-init" and identity.phase in ("claimed", "init-begun"):
        member.begin(settings, identity)
    elif settings.role == "etcd-join" and identity.phase in ("claimed", "join-begun"):
        member.join(settings, identity)
    else:
        raise Halt(f"role {settings.role!r} conflicts with the data disk's phase {identity.phase!r}")
    apart.forget_clients_key()
    run("systemctl", "enable", "kubelet")
    say(f"etcd node {settings.name} of cluster {settings.cluster} is up")


class Agent(Loop):
    """Reports the node's state, and keeps etcd's membership as Terraform tells it."""

    def __init__(self, settings: Settings):
        super().__init__()
        self._settings = settings
        self._leader = Leader(settings.name)
        self._takeover = Takeover(3 * PERIOD)
        self._backups = Backups(settings)
        self._defragmentation = Defragmentation()
        self._metrics = Metrics(self, settings.port)
        self._upgrades = Upgrades(settings, [Kubelet(settings, has_node=False), EtcdMember(settings, is_stacked=False)])
        self._local: Etcd | None = None
        self._view = status.ABSENT

    def _observe(self):
        if self._is_due("settings", 60) and self._try("settings", current_settings) not in (None, self._settings):
            self._exit("the cluster's settings have changed")
        local = self._local = member_at("127.0.0.1") if os.path.exists(_CERTIFICATE) and is_etcd_settled() else None
        self._view = (self._try("etcd", lambda: status.look(local)) if local else None) or status.ABSENT
        return status.report(self._settings.name, self._view, drained=True, reached=False, accepts_endpoint=True, api_ready=False)

    def _duties(self):
        local, view = self._local, self._view
        follows = view["role"] == "follower"
        return [
            Duty("mirrors", mirrors.follow, mirrors.FOLLOW_EVERY),
            self._metrics.duty(),
            *member_duties(view, self._leader, lambda: local and self._leader.act(local, view["memberId"], self._announced, False)),
            Duty("takeover", lambda: local and self._takeover.act(local, self._announced), when=lambda: follows),
            certificate_expiry(lambda: local),
            self._backups.duty(local, view),
            *upkeep_duties(local, view, self._defragmentation, self.attributes),
            self._upgrades.duty(),
            *obstacle_duties(ready=False),
        ]
