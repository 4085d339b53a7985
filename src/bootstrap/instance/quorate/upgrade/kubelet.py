"""The kubelet with kubeadm and kubectl, and on a replica all that kubeadm keeps in the cluster."""

import time
import urllib.request
from contextlib import suppress

from quorate import tls
from quorate.etcd.client import member_at
from quorate.etcd.upkeep import step_down
from quorate.install import programs
from quorate.kubeadm.configuration import ADMIN
from quorate.program import answer, run
from quorate.settings import Settings
from quorate.upgrade.duty import number

# A kubelet of another minor restarts static pods, seconds after it is up. The old ones must not pass the step's gates.
_SETTLE_SECONDS = 15


class Kubelet:
    name = "kubelet"

    def __init__(self, settings: Settings, has_node: bool) -> None:
        """`has_node`: false on an etcd node, whose kubelet belongs to no cluster."""
        self.wanted = settings.kubelet_version or settings.kubernetes_version
        self._node = settings.name if has_node else None
        self._restarted = False
        self._is_patch = False
        self._up_since: float | None = None

    def installed(self) -> str:
        return answer("kubelet", "--version").split()[-1].removeprefix("v")

    def prepare(self) -> None:
        old = self.installed()
        self._is_patch = old != self.wanted and number(old)[:2] == number(self.wanted)[:2]
        for program in programs.KUBERNETES:
            programs.stage(program, self.wanted)

    def advance(self) -> str | None:
        if not self._restarted:
            if self._node:
                # Every other phase runs, so a cluster gets each release's migrations: configuration, RBAC, add-ons.
                kubeadm = programs.stage("kubeadm", self.wanted)
                answer(kubeadm, "upgrade", "apply", f"v{self.wanted}", "--skip-phases=preflight,control-plane")
            if not self._is_patch:
                # The new kubelet kills etcd before that can hand over by itself.
                with suppress(OSError, ValueError):
                    step_down(member_at("127.0.0.1"))
            programs.switch_to(self.wanted)
            run("systemctl", "restart", "kubelet")
            self._restarted = True
        try:
            urllib.request.urlopen("http://127.0.0.1:10248/healthz", timeout=3).close()
        except OSError:
            return f"kubelet {self.wanted} is not healthy"
        if self._node:
            node = tls.api_client(ADMIN).call("GET", f"/api/v1/nodes/{self._node}")
            found = node["status"]["nodeInfo"]["kubeletVersion"]
            if found != f"v{self.wanted}":
                return f"the Node still says {found}"
        self._up_since = self._up_since or time.monotonic()
        is_settled = self._is_patch or time.monotonic() > self._up_since + _SETTLE_SECONDS
        return None if is_settled else "static pods may restart"
