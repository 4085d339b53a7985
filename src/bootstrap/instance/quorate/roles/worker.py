"""A node of a pool: a kubelet that joins by the identity of its instance, and nothing of the control plane."""

import base64
import json
import os
import threading
import time

from quorate import metadata
from quorate.agent.node_agents import follow_updates
from quorate.agent.node_health import HealthServer, ailment, guard_probes, hold_back_balancers
from quorate.install import packages
from quorate.journal import Wait, say
from quorate.kubeadm import image_credentials, kubelet
from quorate.kubeadm.commands import Kubeadm
from quorate.kubeadm.workers import CA_CERTIFICATE, audience
from quorate.metadata_guard import guard_metadata
from quorate.program import ProgramFailed, run, write_file
from quorate.roles.started import let_the_kubelet_start
from quorate.secret_manager import Secrets
from quorate.settings import Settings

_DISCOVERY = "/var/lib/quorate/join.conf"
# In seconds.
_GUARD_EVERY = 60


def boot(settings: Settings):
    """Joins the cluster, or starts the node that this instance is. ProgramFailed."""
    joined = os.path.exists(kubelet.CONFIG)
    if not joined:
        packages.install(settings.kubernetes_version)
        image_credentials.install()
    guard_metadata()
    let_the_kubelet_start()
    if joined:
        run("systemctl", "start", "kubelet")
    else:
        _join(settings)
    run("systemctl", "enable", "kubelet")
    say(f"node {settings.name} of pool {settings.pool} of cluster {settings.cluster} is up")


def _join(settings: Settings):
    """However long that takes: the replicas may not let nodes join yet."""
    wait = Wait()
    secrets = Secrets(settings.project, settings.cluster)
    kubeadm = Kubeadm(settings, "unused")
    resumed = False
    while True:
        ca = secrets.read(CA_CERTIFICATE, "1")
        if ca is None:
            wait.because("no replica has published the cluster's CA certificate yet")
            continue
        try:
            # A token lasts an hour: each attempt has one of its own.
            token = metadata.identity(audience(settings))
            write_file(_DISCOVERY, discovery(settings, ca, token))
            kubeadm.join_as_node(_DISCOVERY, resumed)
            os.remove(_DISCOVERY)
            return
        except (ProgramFailed, OSError, ValueError) as error:
            resumed = True
            wait.because(f"joining failed: {error}")


def discovery(settings: Settings, ca: str, token: str):
    """A kubeconfig, as JSON: where the API is, what it is known by, and who asks."""
    authority = base64.b64encode(ca.encode()).decode()
    cluster = {"server": f"https://{settings.endpoint}:{settings.port}", "certificate-authority-data": authority}
    return json.dumps(
        {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": settings.cluster, "cluster": cluster}],
            "users": [{"name": settings.name, "user": {"token": token}}],
            "contexts": [{"name": "join", "context": {"cluster": settings.cluster, "user": settings.name}}],
            "current-context": "join",
        }
    )


class Agent:
    """Keeps pods from the metadata server, and answers the health check. All else the kubelet does by itself."""

    def __init__(self, settings: Settings):
        self._settings = settings
        self._port = settings.health_port

    def run(self):
        """For ever."""
        threading.Thread(target=follow_updates, args=(self._settings, kubelet.CURRENT), daemon=True).start()
        threading.Thread(target=hold_back_balancers, daemon=True).start()
        if self._port:
            server = HealthServer(("", self._port), lambda: ailment(kubelet.CURRENT))
            threading.Thread(target=server.serve_forever, daemon=True).start()
        while True:
            try:
                guard_metadata()
                if self._port:
                    guard_probes(self._port)
            except (OSError, ProgramFailed) as error:
                say(f"pods may reach the metadata server, or divert probes: {error}")
            time.sleep(_GUARD_EVERY)
