"""The kubelet's client certificate: the kubelet renews it by itself, but not while the machine is off."""

import os
import re
import time

from quorate.journal import say
from quorate.kubeadm.commands import Kubeadm
from quorate.program import read_existing, read_file, write_file
from quorate.tls import credentials_in, expires_within

CONFIG = "/etc/kubernetes/kubelet.conf"
_FOLDER = "/var/lib/kubelet/pki"
# A link to the latest one: the kubelet accepts nothing else under this name.
CURRENT = f"{_FOLDER}/kubelet-client-current.pem"
# A running kubelet renews it when at least a tenth of its year is left.
_MARGIN_DAYS = 30


def renew_certificate(kubeadm: Kubeadm, name: str):
    """Issues a new one where it has expired or is about to; for a kubelet that does not run. ProgramFailed, OSError, ValueError."""
    config = read_existing(CONFIG)
    if not expires_within(credentials_in(config) or read_file(CURRENT) or "", _MARGIN_DAYS):
        return
    say("renewing the kubelet's client certificate")
    issued = credentials_in(kubeadm.kubeconfig(f"system:node:{name}", "system:nodes"))
    if issued is None:
        raise ValueError("kubeadm did not issue a kubelet certificate")
    path = f"{_FOLDER}/kubelet-client-{time.strftime('%Y-%m-%d-%H-%M-%S')}.pem"
    write_file(path, issued)
    link = f"{_FOLDER}/kubelet-client-new.pem"
    if os.path.lexists(link):
        os.remove(link)
    os.symlink(path, link)
    os.rename(link, CURRENT)
    write_file(CONFIG, naming_current(config))


def naming_current(config: str):
    """The kubeconfig with the certificate's file in the place of embedded data, as kubeadm leaves it in the end."""
    return re.sub(r"(?m)^(\s+client-(?:certificate|key))-data:.*$", rf"\1: {CURRENT}", config)
