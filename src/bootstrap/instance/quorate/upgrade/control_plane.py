"""The API server, the controller manager and the scheduler. The new kubeadm renders their manifests."""

import glob
import json
import os
import re
import shutil
import tempfile

from quorate import tls
from quorate.etcd.manifest import MANIFESTS
from quorate.install import images, packages, programs
from quorate.kubeadm import away
from quorate.kubeadm.configuration import ADMIN, REPLICA_PATCHES, init_documents
from quorate.program import answer, read_existing, write_file
from quorate.settings import Settings
from quorate.upgrade.duty import number

KUBEADM_CONFIG = "/api/v1/namespaces/kube-system/configmaps/kubeadm-config"
# A copy of its ClusterConfiguration, for a rollback while the API server is down.
_SAVED = "/var/lib/quorate/cluster-configuration.yaml"
_API_SERVER = "kube-apiserver"
_CLIENTS = ("kube-controller-manager", "kube-scheduler")


class ControlPlane:
    name = "controlPlane"

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self.wanted = _phrase(settings.kubernetes_version, settings.emulated_version)
        self._rendered: dict[str, str] = {}

    def installed(self) -> str:
        return ", ".join(sorted({_installed(program) for program in (_API_SERVER, *_CLIENTS)}))

    def prepare(self) -> None:
        # Plans refuse this too, but plain Terraform can write any version (R15).
        node = packages.installed() or self.wanted
        if number(self.wanted)[1] - number(node)[1] not in (0, 1):
            raise ValueError(f"{self.wanted} cannot follow {node}")
        with tempfile.TemporaryDirectory() as folder:
            self._rendered = _render(self._settings, _cluster_configuration(), folder)
        for manifest in self._rendered.values():
            images.pull(re.findall(r"image: (\S+)", manifest)[0])

    def advance(self) -> str | None:
        # The other two must never be newer than their API server (R15).
        for program in _CLIENTS:
            if number(_installed(program)) > number(self.wanted):
                self._install(program)
        for group in ((_API_SERVER,), _CLIENTS):
            for program in group:
                self._install(program)
            for program in group:
                if not self._is_ready(program):
                    return f"{program} {self.wanted} is not ready"
        running = tls.api_client(ADMIN).call("GET", "/version")["gitVersion"]
        return None if number(running) == number(self.wanted) else f"the API server says that it is {running}"

    def _install(self, program: str) -> None:
        if _installed(program) != self.wanted:
            write_file(f"{MANIFESTS}/{program}.yaml", self._rendered[program])

    def _is_ready(self, program: str) -> bool:
        """Asks the mirror pod: the kubelet replaces it when it starts the new manifest."""
        try:
            path = f"/api/v1/namespaces/kube-system/pods/{program}-{self._settings.name}"
            pod = tls.api_client(ADMIN).call("GET", path)
        except OSError:
            return False
        ready = any(
            each["type"] == "Ready" and each["status"] == "True" for each in pod["status"].get("conditions", [])
        )
        return ready and _version_in(json.dumps(pod["spec"])) == self.wanted


def _render(settings: Settings, configuration: str, folder: str) -> dict[str, str]:
    """Returns the three manifests by program. `configuration`: kubeadm's ClusterConfiguration."""
    version, patches = settings.kubernetes_version, f"{folder}/patches"
    shutil.copytree(REPLICA_PATCHES, patches)
    if settings.emulated_version:
        flag = f"--emulated-version={settings.emulated_version}"
        for program in (_API_SERVER, *_CLIENTS):
            patch = [{"op": "add", "path": "/spec/containers/0/command/-", "value": flag}]
            write_file(f"{patches}/{program}1+json.json", json.dumps(patch))
    own = init_documents(settings, "unused", settings.endpoint)[0] | {"patches": {"directory": patches}}
    configuration = re.sub(r"(?m)^kubernetesVersion:.*$", f"kubernetesVersion: v{version}", configuration)
    write_file(f"{folder}/kubeadm.yaml", f"{json.dumps(own)}\n---\n{configuration}")
    # A dry run, because kubeadm does not write atomically, and would start all three at once.
    phase = ("init", "phase", "control-plane", "all", "--dry-run", f"--config={folder}/kubeadm.yaml")
    answer("env", f"KUBEADM_INIT_DRYRUN_DIR={folder}", programs.stage("kubeadm", version), *phase)
    found = {each: glob.glob(f"{folder}/**/{each}.yaml", recursive=True) for each in (_API_SERVER, *_CLIENTS)}
    return {program: away.with_servers(read_existing(path), settings) for program, (path,) in found.items()}


def _cluster_configuration() -> str:
    """Returns what `kubeadm upgrade` would use: it has the settings of the release that has created the cluster."""
    try:
        write_file(_SAVED, tls.api_client(ADMIN).call("GET", KUBEADM_CONFIG)["data"]["ClusterConfiguration"])
    except OSError as error:
        if not os.path.exists(_SAVED):
            raise OSError(f"cannot read the ConfigMap kubeadm-config: {error}") from error
    return read_existing(_SAVED)


def _installed(program: str) -> str:
    return _version_in(read_existing(f"{MANIFESTS}/{program}.yaml"))


def _version_in(manifest: str) -> str:
    image = re.search(r"/kube-[a-z-]+:v([\d.]+)", manifest)
    emulated = re.search(r"--emulated-version=([\d.]+)", manifest)
    return _phrase(image[1] if image else "", emulated[1] if emulated else "")


def _phrase(version: str, emulated: str) -> str:
    return f"{version} emulating {emulated}" if emulated else version
