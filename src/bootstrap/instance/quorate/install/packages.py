"""Prepares a new instance. From the time that it is a member, no boot depends on a download."""

import os
import shutil
from collections.abc import Sequence

from quorate.install import apt, mirrors, programs, system
from quorate.journal import say
from quorate.program import ProgramFailed, output, read_file, run, write_file

_INSTALLING = "/var/lib/quorate/installing"
# The distribution's packages that the agent and the kubelet need, by a program of each.
_BASE = {"nft": "nftables", "iptables": "iptables"}


def install(version: str, services: Sequence[str] = ()) -> None:
    """
    Installs this version of Kubernetes with its runtime, unless kubeadm has it, and the packages of these services.
    ProgramFailed if a download fails or has a wrong checksum: the next call continues.
    """
    try:
        sources = mirrors.follow()
        is_bare = installed() is None or read_file(_INSTALLING) is not None
        for name in services:
            if shutil.which(name) is None:
                # Quorate runs it in a unit of its own.
                run("systemctl", "mask", f"{name}.service")
        apt.ensure({**(_BASE if is_bare else {}), **{name: name for name in services}})
        if is_bare:
            write_file(_INSTALLING, version)
            system.configure_kernel()
            programs.install_kubeadm(version, sources)
            programs.install_runtime(version, sources)
            programs.install_kubelet(version, sources)
            os.remove(_INSTALLING)
        elif installed() != version:
            programs.switch_to(version)
    except (OSError, ValueError) as error:
        raise ProgramFailed(str(error)) from error


def installed() -> str | None:
    """Returns kubeadm's version, such as 1.36.3, or None if it does not run."""
    try:
        status, text = output("kubeadm", "version", "--output", "short")
    except (OSError, ProgramFailed):
        return None
    return text.strip().removeprefix("v") if status == 0 else None


def kept(version: str) -> str:
    """Returns a member's version, and logs it if it is not `version`, as after an upgrade by hand."""
    found = installed()
    if found != version:
        say(f"kubeadm is {found or 'broken'}, but metadata says {version}: keeping the installed version on a member")
    return found or version
