"""A member of etcd on an instance of its own: kubeadm makes its certificates and its static pod, a kubelet without a cluster runs it."""

import json
import os
import secrets as random

from quorate import peers
from quorate.etcd import apart, disk, manifest
from quorate.etcd.admission import wait_for_turn
from quorate.etcd.client import member_at, peer_url
from quorate.etcd.identity import Identity
from quorate.journal import Halt, Wait, say
from quorate.kubeadm.commands import answer, command
from quorate.kubeadm.configuration import local_etcd, node_documents
from quorate.program import run, write_file
from quorate.secret_manager import Secrets
from quorate.settings import Settings, read_announced

_KUBELET = "/var/lib/kubelet"
_CERTIFICATES = ("etcd-server", "etcd-peer", "etcd-healthcheck-client")


def configure_kubelet():
    """A kubelet that belongs to no cluster: it runs what is in the folder of manifests, and answers nobody but this instance."""
    settings = {
        "apiVersion": "kubelet.config.k8s.io/v1beta1",
        "kind": "KubeletConfiguration",
        "address": "127.0.0.1",
        "authentication": {"anonymous": {"enabled": False}, "webhook": {"enabled": False}},
        "authorization": {"mode": "AlwaysAllow"},
        "cgroupDriver": "systemd",
        "containerRuntimeEndpoint": "unix:///run/containerd/containerd.sock",
        "shutdownGracePeriod": "60s",
        "shutdownGracePeriodCriticalPods": "45s",
        "staticPodPath": manifest.MANIFESTS,
    }
    write_file(f"{_KUBELET}/config.yaml", json.dumps(settings, indent=2) + "\n")
    # The package's unit would have it look for an API server.
    write_file(f"{_KUBELET}/kubeadm-flags.env", "KUBELET_KUBECONFIG_ARGS=\n")


def begin(settings: Settings, identity: Identity):
    """The first node: makes both CAs, stores them, and begins a new cluster. Halt, ProgramFailed."""
    secrets = Secrets(settings.project, settings.cluster)
    if identity.phase != "init-begun":
        if apart.are_stored(secrets):
            raise Halt("an etcd CA already exists in Secret Manager: the cluster is already initialised")
        identity.advance("init-begun")
    make_cas(settings)
    apart.upload(secrets)
    issue_certificates(settings)
    say("initialising a new etcd cluster")
    if not os.path.exists(manifest.ETCD):
        write_static_pod(settings, {"initial-cluster-token": f"{settings.cluster}-{random.token_hex(8)}"})
    run("systemctl", "start", "kubelet")
    _wait_for_vote(settings, Wait())
    manifest.join_existing_cluster()
    identity.advance("member")


def join(settings: Settings, identity: Identity):
    """Every later node: becomes a learner and then a voter, with a living member's help. Halt, ProgramFailed."""
    wait = Wait()
    if not disk.etcd_has_data():
        apart.restore(Secrets(settings.project, settings.cluster), "etcdca", wait)
        issue_certificates(settings)
        peer = _peer(settings, wait)
        wait_for_turn(settings, identity, peer, wait)
        identity.advance("join-begun")
        _add(settings, peer)
    run("systemctl", "start", "kubelet")
    _wait_for_vote(settings, wait)
    identity.advance("member")


def make_cas(settings: Settings):
    """The CA of servers and the CA of clients, where they do not exist yet."""
    for folder in (None, apart.CLIENTS):
        _phase(settings, "certs", "etcd-ca", folder=folder)


def write_static_pod(settings: Settings, arguments: dict[str, str]):
    """What the kubelet runs: etcd, with these arguments besides."""
    _phase(settings, "etcd", "local", arguments=arguments)


def issue_certificates(settings: Settings):
    """Those of the server, for other members, and of this node's agent. kubeadm keeps those that are there."""
    apart.trust_clients()
    for certificate in _CERTIFICATES:
        _phase(settings, "certs", certificate)


def _add(settings: Settings, peer: str):
    """Adds this node to the members, unless it is one, and writes its static pod."""
    etcd = member_at(peer)
    if all(member.host != settings.ip for member in etcd.members()):
        etcd.add_learner(settings.ip)
    others = [(member.name, member.host) for member in etcd.members() if member.host != settings.ip]
    cluster = ",".join(f"{name}={peer_url(host)}" for name, host in [*others, (settings.name, settings.ip)])
    write_static_pod(settings, {"initial-cluster": cluster, "initial-cluster-state": "existing"})


def _peer(settings: Settings, wait: Wait):
    """The address of a member that has a leader."""
    while True:
        announced = read_announced()
        if settings.name in announced.remove:
            raise Halt("this etcd node is marked for removal: not joining")
        for address in peers.addresses(settings, announced.members):
            try:
                if int(member_at(address).status().leader, 16) != 0:
                    return address
            except (OSError, ValueError):
                continue
        wait.because("no other etcd node answers")


def _wait_for_vote(settings: Settings, wait: Wait):
    """Until this node's member votes. Who is still a learner asks for its vote."""
    etcd = member_at("127.0.0.1")
    while True:
        try:
            status = etcd.status()
            if not status.learner and int(status.leader, 16) != 0:
                return
            if status.learner:
                member_at(_peer(settings, wait)).promote(status.id)
            else:
                wait.because("this node's etcd has no leader yet")
        except (OSError, ValueError) as error:
            wait.because(f"this node's etcd is not a voter yet: {error}")


def _phase(settings: Settings, *phase: str, arguments: dict[str, str] | None = None, folder: str | None = None):
    documents = node_documents(settings, local_etcd(settings, {"trusted-ca-file": apart.TRUSTED, **(arguments or {})}), folder)
    answer(command(("init", "phase", *phase), documents))
