"""Installs kubeadm, the kubelet and the container runtime, each by itself and by version."""

import json
import os
import re
import shutil

from quorate.install import download, releases
from quorate.install.mirrors import REGISTRY_HOSTS, Mirrors, follow
from quorate.journal import say
from quorate.program import answer, read_file, run, write_file

# kubeadm comes last, because its version stands for all three.
KUBERNETES = ("kubelet", "kubectl", "kubeadm")
# Has a folder for each version, with the programs that were downloaded for an upgrade.
_STAGED = "/usr/local/lib/quorate/kubernetes"
# Packages use this folder too, so that a new version replaces one that apt has installed.
_BIN = "/usr/bin"
# Has a file for each program, which names the download that is installed.
_RECEIPTS = "/var/lib/quorate/installed-from"
_UNITS = "/usr/lib/systemd/system"
_SOCKET = "unix:///run/containerd/containerd.sock"

_KUBELET_UNIT = """\
[Unit]
Description=kubelet
Wants=network-online.target
After=network-online.target containerd.service
StartLimitIntervalSec=0

[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf \
--kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
Restart=always
RestartSec=10

[Install]
WantedBy=multi-user.target
"""

_CONTAINERD_UNIT = """\
[Unit]
Description=containerd
After=network.target dbus.service

[Service]
Type=notify
ExecStart=/usr/bin/containerd
Restart=always
RestartSec=5
# Containers outlive a restart, and their control groups are containerd's to manage.
KillMode=process
Delegate=yes
LimitNPROC=infinity
LimitCORE=infinity
TasksMax=infinity
OOMScoreAdjust=-999

[Install]
WantedBy=multi-user.target
"""

_CONTAINERD_SETTINGS = """\
version = 4
imports = ["/etc/containerd/conf.d/*.toml"]

[plugins."io.containerd.cri.v1.images"]
pinned_images.sandbox = "{pause}"
# The default is a list of folders, which the transfer service takes for one name.
registry.config_path = "{hosts}"

# The kubelet uses the same driver.
[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc.options]
SystemdCgroup = true
"""


def install_kubeadm(version: str, mirrors: Mirrors) -> None:
    """Installs kubeadm alone. OSError."""
    _install("kubeadm", mirrors, version)


def install_kubelet(version: str, mirrors: Mirrors) -> None:
    """Installs the kubelet with its unit, and kubectl. OSError, ProgramFailed."""
    for program in ("kubelet", "kubectl"):
        _install(program, mirrors, version)
    os.makedirs("/etc/kubernetes/manifests", exist_ok=True)
    write_file(f"{_UNITS}/kubelet.service", _KUBELET_UNIT, 0o644)
    run("systemctl", "daemon-reload")


def install_runtime(kubernetes: str, mirrors: Mirrors) -> None:
    """Installs and restarts the pinned containerd, with runc, the CNI plugins and crictl. OSError, ProgramFailed."""
    for program in ("runc", "containerd"):
        _install(program, mirrors)
    install_crictl(mirrors)
    _install("cni-plugins", mirrors, folder="/opt/cni/bin")
    (pause,) = re.findall(
        r"\S+/pause:\S+", answer("kubeadm", "config", "images", "list", f"--kubernetes-version={kubernetes}")
    )
    settings = _CONTAINERD_SETTINGS.format(pause=pause, hosts=REGISTRY_HOSTS)
    write_file("/etc/containerd/config.toml", settings, 0o644)
    write_file(f"{_UNITS}/containerd.service", _CONTAINERD_UNIT, 0o644)
    run("systemctl", "daemon-reload")
    run("systemctl", "enable", "containerd.service")
    run("systemctl", "restart", "containerd.service")


def install_crictl(mirrors: Mirrors) -> None:
    """Installs crictl with its settings. OSError, ProgramFailed."""
    write_file("/etc/crictl.yaml", json.dumps({"runtime-endpoint": _SOCKET}), 0o644)
    _install("crictl", mirrors)


def stage(program: str, version: str) -> str:
    """Downloads a program of Kubernetes if need be, and returns its path. Replaces nothing. OSError, ProgramFailed."""
    staged = f"{_STAGED}/{version}/{program}"
    # A rollback needs no download.
    if program == "kubeadm" and answer(program, "version", "--output=short").strip() == f"v{version}":
        return f"{_BIN}/{program}"
    if not os.path.exists(staged):
        with download.verified(releases.path_of(program, version), follow()) as file:
            download.write_program(file, staged)
    return staged


def switch_to(version: str) -> None:
    """Replaces the programs of Kubernetes, and deletes the staged ones. Restarts nothing. OSError, ProgramFailed."""
    for program, path in [(program, stage(program, version)) for program in KUBERNETES]:
        with open(path, "rb") as file:
            download.write_program(file, f"{_BIN}/{program}")
    run("sync", _BIN)
    for name in os.listdir(_STAGED):
        shutil.rmtree(f"{_STAGED}/{name}", ignore_errors=True)


def _install(program: str, mirrors: Mirrors, version: str | None = None, folder: str = _BIN) -> None:
    """Installs a single executable, or all that an archive has, unless an earlier attempt has."""
    path = releases.path_of(program, version)
    receipt = f"{path} {mirrors.checksums.get(path, '')}\n"
    if read_file(f"{_RECEIPTS}/{program}") == receipt:
        return
    say(f"installing {path}")
    with download.verified(path, mirrors) as file:
        for name, content in download.executables(file) if path.endswith("gz") else [(program, file)]:
            download.write_program(content, f"{folder}/{name}")
    # A receipt must not survive a power loss without its files.
    run("sync", folder)
    write_file(f"{_RECEIPTS}/{program}", receipt)
