"""Settings of the operating system that the kubelet needs."""

import os

from quorate.journal import say
from quorate.program import remove_file, run, write_file

_MODULES = ("overlay", "br_netfilter")
_SYSCTLS = ("net.ipv4.ip_forward", "net.bridge.bridge-nf-call-iptables", "net.bridge.bridge-nf-call-ip6tables")
_SYSCTL_FILE = "/etc/sysctl.d/90-quorate.conf"
# Has the name of a file of unattended-upgrades in /usr/lib, and so replaces it.
_SHUTDOWN_LIMIT = "/etc/systemd/logind.conf.d/unattended-upgrades-logind-maxdelay.conf"


def configure_kernel() -> None:
    """Applies the settings now and at every boot. OSError, ProgramFailed."""
    write_file("/etc/modules-load.d/quorate.conf", "".join(f"{module}\n" for module in _MODULES), 0o644)
    run("modprobe", "--all", *_MODULES)
    write_file(_SYSCTL_FILE, "".join(f"{name} = 1\n" for name in _SYSCTLS), 0o644)
    run("sysctl", "--quiet", f"--load={_SYSCTL_FILE}")


def allow_graceful_shutdown() -> None:
    """
    Masks the limit of 30 s that unattended-upgrades sets for delaying a shutdown. A kubelet that cannot get its 60 s
    does not end pods at all. The kubelet sets its own limit and reloads logind. A failure is only logged, because it
    must not keep a member down.
    """
    try:
        if not os.path.islink(_SHUTDOWN_LIMIT):
            os.makedirs(os.path.dirname(_SHUTDOWN_LIMIT), exist_ok=True)
            remove_file(_SHUTDOWN_LIMIT)
            os.symlink("/dev/null", _SHUTDOWN_LIMIT)
    except OSError as error:
        say(f"graceful node shutdown may not work: {error}")
