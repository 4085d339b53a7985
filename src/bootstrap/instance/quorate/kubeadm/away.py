"""etcd on nodes of its own, as a replica sees it: a client with a certificate, which follows the list of nodes."""

import os
import re
from collections.abc import Callable

from quorate.etcd import apart
from quorate.etcd.client import Etcd
from quorate.etcd.identity import Identity, claim_boot_disk
from quorate.journal import Wait, say
from quorate.kubeadm.commands import answer, command
from quorate.kubeadm.configuration import API_SERVER, etcd_urls, local_etcd, node_documents
from quorate.kubeadm.renewal import attempt
from quorate.program import ProgramFailed, command_lines, read_existing, read_file, write_file
from quorate.secret_manager import Secrets
from quorate.settings import Settings, current_settings
from quorate.tls import PKI, expires_within

CERTIFICATES = ()
_CERTIFICATE = "apiserver-etcd-client"
_MARGIN_DAYS = 90


def claimed(settings: Settings):
    """How far this replica has come."""
    return claim_boot_disk(settings)


def prepare(settings: Settings, wait: Wait):
    """
    Gets the CA of etcd's clients, and issues this replica's certificate, until an etcd node accepts it: a first node that died while
    it stored its CAs has left one that the next one does not know.
    """
    secrets = Secrets(settings.project, settings.cluster)
    while True:
        apart.restore(secrets, "etcdclientca", wait, "latest")
        issue_certificate(settings)
        if any(_says(node, lambda etcd: bool(etcd.members())) for node in _nodes(settings)):
            return
        if current_settings().etcd_servers != settings.etcd_servers:
            raise ProgramFailed("the list of etcd nodes changed during the join")
        # It may be of a CA that is gone.
        _remove(f"{PKI}/{_CERTIFICATE}.crt")
        wait.because("no etcd node accepts this replica yet")


def holds_cluster(settings: Settings):
    """Whether etcd has a cluster that was initialised once. Then one replica is enough to bring its API back."""
    return any(_says(node, lambda etcd: etcd.has("/registry/configmaps/kube-system/kubeadm-config")) for node in _nodes(settings))


def has_joined(_: Identity):
    """Nobody waits for this replica's vote."""
    return False


def admit(_: Settings, __: Identity, ___: str, ____: Wait):
    """It becomes no member."""


def settle(settings: Settings):
    """Once the API server's manifest is there, and at each boot: its certificate may have ended while the replica was off."""
    attempt(lambda: issue_certificate(settings))
    follow(settings)


def follow(settings: Settings):
    """Lets the API server know the etcd nodes that there are now: kubeadm goes by those of the cluster's first day."""
    text = read_file(API_SERVER)
    if text is None:
        return
    changed = with_servers(text, settings)
    if changed != text:
        say(f"updating the API server's etcd endpoints to {', '.join(settings.etcd_servers)}")
        write_file(API_SERVER, changed)


def with_servers(manifest: str, settings: Settings) -> str:
    """Returns a manifest with the current etcd nodes, if the cluster has any."""
    servers = ",".join(etcd_urls(settings))
    return re.sub(r"--etcd-servers=\S*", f"--etcd-servers={servers}", manifest) if servers else manifest


def issue_certificate(settings: Settings):
    """Issues the API server's certificate for etcd where it has none, or one that is near its end. The server reloads it by itself."""
    if not expires_within(read_file(f"{PKI}/{_CERTIFICATE}.crt") or "", _MARGIN_DAYS):
        return
    for end in ("crt", "key"):
        _remove(f"{apart.CLIENTS}/{_CERTIFICATE}.{end}")
    documents = node_documents(settings, local_etcd(settings, {}), apart.CLIENTS)
    answer(command(("init", "phase", "certs", _CERTIFICATE), documents))
    for end, mode in (("key", 0o600), ("crt", 0o644)):
        write_file(f"{PKI}/{_CERTIFICATE}.{end}", read_existing(f"{apart.CLIENTS}/{_CERTIFICATE}.{end}"), mode)


def servers_in_use(settings: Settings):
    """Hosts of the etcd nodes that the API server which runs now was started with."""
    for words in command_lines("kube-apiserver"):
        urls = next((word for word in words if word.startswith("--etcd-servers=")), "")
        return re.findall(rf"//([^/,]+)\.c\.{re.escape(settings.project)}\.internal:", urls)
    return []


def _nodes(settings: Settings):
    return [Etcd(url, f"{PKI}/{_CERTIFICATE}") for url in etcd_urls(settings)]


def _says(node: Etcd, question: Callable[[Etcd], bool]):
    try:
        return question(node)
    except (OSError, ValueError):
        return False


def _remove(path: str):
    if os.path.exists(path):
        os.remove(path)
