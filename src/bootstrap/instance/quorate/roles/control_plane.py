"""A replica of the control plane: kubeadm's components with a member of etcd beside them."""

import json
import os
import time

from quorate import metadata, packages, tls
from quorate.agent import status
from quorate.roles.serving import ServingLoop, own_kubeadm
from quorate.endpoint import endpoint_of
from quorate.etcd import disk, manifest
from quorate.etcd.client import Etcd, member_at
from quorate.etcd.identity import is_etcd_settled
from quorate.etcd.leader import Leader
from quorate.kubeadm.place import place_of_etcd
from quorate.journal import Halt, say
from quorate.kubeadm import api_options
from quorate.kubeadm.initialise import initialise
from quorate.kubeadm.join import join
from quorate.kubeadm.renewal import days_left, renew_at_boot, renew_certificates
from quorate.metadata_guard import guard_metadata
from quorate.program import ProgramFailed, remove_drafts, run
from quorate.roles.started import let_the_kubelet_start
from quorate.settings import Settings

# The first thing there is of etcd on a replica.
_CERTIFICATE = "/etc/kubernetes/pki/etcd/healthcheck-client.crt"
# In seconds.
_CHORES_EVERY = 3600


def boot(settings: Settings):
    """Goes on from wherever this replica's data disk says that it is. Halt, ProgramFailed."""
    identity = place_of_etcd(settings).claimed(settings)
    remove_drafts(manifest.MANIFESTS)
    if identity.phase == "member":
        _guard_member()
    else:
        api_options.follow(settings)
        packages.install(settings.kubernetes_version, endpoint_of(settings).PACKAGES)
        guard_metadata()
    let_the_kubelet_start()
    if identity.phase == "member":
        _start_member(settings)
    elif settings.role == "init" and identity.phase in ("claimed", "init-begun"):
        initialise(settings, identity)
    elif settings.role == "join" and identity.phase in ("claimed", "join-begun"):
        join(settings, identity)
    else:
        raise Halt(f"role {settings.role!r} does not go with a data disk that is {identity.phase!r}")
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

    def _turn(self):
        drained, serving = self._look()
        options = self._keep_options()
        local = member_at("127.0.0.1") if os.path.exists(_CERTIFICATE) and is_etcd_settled() else None
        view = (self._try("etcd", lambda: status.look(local)) if local else None) or status.ABSENT
        ready = local is not None and tls.is_ready("127.0.0.1", self._settings.port)
        report = status.report(
            self._settings.name,
            view,
            drained=drained,
            reached=serving,
            accepts_endpoint=self._traffic.accepted,
            api_ready=ready,
            api_server=options,
            unreachable=self._leader.unreachable,
            certificate_days=self._try("certificates", lambda: days_left(time.time())) if local else None,
            disk_percent=self._try("data disk", disk.percent_used),
            extra_sans=self._names(ready),
            granted=self._granted,
            balancers=self._balancers_left(ready),
            add_ons=self._keep_add_ons(ready),
            charts=self._keep_charts(ready),
            nodes=self._ready_nodes(ready),
            draining=self._drained_nodes(ready),
        )
        self._try("report", lambda: metadata.write_guest_attribute(status.ATTRIBUTE, json.dumps(report)))
        self._approve_kubelets(ready)
        if local and view["role"] in ("leader", "follower"):
            self._try("etcd", lambda: self._leader.publish(local, serving))
        if local and view["role"] == "leader":
            self._try("membership", lambda: self._lead(local, view["memberId"], drained))
        if self._is_due("chores", _CHORES_EVERY) and view["role"] != "none":
            self._try("chores", _chores)
        if view["role"] != "none":
            self._keep_names()

    def _lead(self, local: Etcd, own_id: str, drained: bool):
        self._tidy_nodes(self._leader.act(local, own_id, self._announced, drained))


def _chores():
    disk.grow()
    renew_certificates()
