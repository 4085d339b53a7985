"""kubeadm on this instance: its commands, and the administrator's configuration that it writes."""

import json
import os
import re
import shlex
from collections.abc import Sequence
from typing import Any

from quorate.etcd.client import PEER_PORT, PORT
from quorate.etcd.disk import DATA
from quorate.kubeadm.configuration import ADMIN, NODE_KUBELET, NODE_PATCHES, init_documents, join_documents, node_join_documents
from quorate.program import ProgramFailed, output, read_existing, run, write_file
from quorate.settings import Settings

_SUPER_ADMIN = "/etc/kubernetes/super-admin.conf"
_KUBELET, _CONTROLLER_MANAGER, _SCHEDULER = 10250, 10257, 10259
RENEWAL = ["kubeadm", "certs", "renew", "all"]


class Kubeadm:
    """The commands for one cluster."""

    def __init__(self, settings: Settings, etcd_token: str):
        self._settings = settings
        self._etcd_token = etcd_token

    def init_phase(self, *phase: str, endpoint: str | None = None):
        """Runs one phase of init alone; without `endpoint`, for the cluster's own."""
        documents = self._init(endpoint or self._settings.endpoint, self._settings.extra_sans)
        answer(command(("init", "phase", *phase), documents))

    def init(self, resumed: bool, skipped: Sequence[str] = ()):
        # The token that init would print has no place on a serial console.
        flags = ["--skip-token-print", f"--skip-phases={','.join(['show-join-command', *skipped])}"]
        run(*command(("init",), self._init(self._settings.endpoint), [*flags, *self._flags("INIT", resumed)]))

    def join(self, resumed: bool):
        run(*command(("join",), join_documents(self._settings), self._flags("JOIN", resumed)))

    def join_as_node(self, discovery: str, resumed: bool):
        """`discovery`: the path of a kubeconfig with what the API servers are known by, and rights to join."""
        write_file(f"{NODE_PATCHES}/kubeletconfiguration+merge.json", json.dumps(NODE_KUBELET))
        run(*command(("join",), node_join_documents(self._settings, discovery), self._flags("JOIN", resumed)))

    def finish_join(self):
        """Goes on after etcd was joined: kubeadm must not wait for this replica's etcd before it lets the kubelet start it."""
        flags = [*self._flags("JOIN", resumed=True), "--skip-phases=check-etcd,kubelet-start"]
        run(*command(("join",), join_documents(self._settings), flags))

    def renewal(self):
        """The command that renews all certificates. It asks the cluster which they are, which may be down."""
        if not self._settings.etcd_servers:
            return RENEWAL
        # By itself kubeadm takes etcd to run here, and cannot renew what another CA has signed.
        return command(tuple(RENEWAL[1:]), self._init(self._settings.endpoint))

    def kubeconfig(self, user: str, group: str):
        """The text of a kubeconfig with a new certificate, which the CA on this disk issues: no server is asked."""
        flags = [f"--client-name={user}", f"--org={group}"]
        return answer(command(("kubeconfig", "user"), self._init(self._settings.endpoint), flags))

    def _init(self, endpoint: str, extra_sans: Sequence[str] = ()):
        # `init` itself goes without them: it keeps its configuration in the cluster, whose later replicas could not join
        # once their certificates lack a name of then.
        return init_documents(self._settings, self._etcd_token, endpoint, extra_sans)

    def _flags(self, command: str, resumed: bool):
        flags = shlex.split(os.environ.get(f"QUORATE_KUBEADM_{command}_FLAGS", ""))
        # Some of the etcd nodes may still be on their way, and one of them is enough.
        ignored = ["ExternalEtcdVersion"] if self._settings.etcd_servers else []
        ignored += _left_behind(self._settings) if resumed else []
        return [*flags, f"--ignore-preflight-errors={','.join(ignored)}"] if ignored else flags


def use_local_api(settings: Settings):
    """Lets admin.conf name this replica's own API server: nothing here depends on reaching itself through the endpoint."""
    text = read_existing(ADMIN)
    write_file(ADMIN, re.sub(r"(?m)^(\s+server:).*$", rf"\1 https://{settings.ip}:{settings.port}", text))
    # It passes by every authorization; whoever needs it can make it again from the CA.
    if os.path.exists(_SUPER_ADMIN):
        os.remove(_SUPER_ADMIN)


def command(words: tuple[str, ...], documents: list[dict[str, Any]], flags: Sequence[str] = ()):
    """A command of kubeadm that reads these documents, which are written for it."""
    path = f"/var/lib/quorate/kubeadm-{words[0]}.yaml"
    write_file(path, "\n---\n".join(json.dumps(document, indent=2) for document in documents) + "\n")
    return ["kubeadm", *words, "--config", path, *flags]


def answer(arguments: list[str]):
    """What a command writes; nothing of it is printed. ProgramFailed."""
    status, text = output(*arguments)
    if status != 0:
        raise ProgramFailed(f"{' '.join(arguments)} exited with status {status}: {text[-500:]}")
    return text


def _left_behind(settings: Settings):
    """kubeadm's names for its objections to what an earlier attempt has left: files, and programs that run. No others."""
    files = [f"{name}.conf" for name in ("kubelet", "bootstrap-kubelet")]
    files += ["pki/ca.crt"]
    files += [f"manifests/{name}.yaml" for name in ("kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd")]
    ports = (settings.port, _KUBELET, _CONTROLLER_MANAGER, _SCHEDULER, PORT, PEER_PORT)
    return [
        *(f"FileAvailable-{_in_name(f'/etc/kubernetes/{file}')}" for file in files),
        *(f"Port-{port}" for port in ports),
        f"DirAvailable-{_in_name(DATA)}",
    ]


def _in_name(path: str):
    return path.replace("/", "-")
