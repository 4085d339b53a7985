"""
A member boots when its certificates have expired: what kubeadm and this replica's CA make of them. Runs in a mount namespace
of its own. Writes, as JSON, what is valid before and after, and whose the kubelet's certificate is.
"""

import glob
import json
import os
import subprocess
import sys
import time

from quorate.kubeadm import kubelet, renewal
from quorate.kubeadm.commands import Kubeadm
from quorate.kubeadm.configuration import REPLICA_PATCHES, init_documents
from quorate.program import output, read_existing, write_file
from quorate.settings import Settings
from quorate.tls import PKI, credentials_in, expires_within

CONFIGURATION = "/var/lib/quorate/short-lived.yaml"


def issue(settings: Settings, seconds: int):
    """What `kubeadm init` writes, with certificates that last only so long; the CAs last ten years."""
    documents = init_documents(settings, "token", settings.endpoint)
    documents[1]["certificateValidityPeriod"] = f"{seconds}s"
    write_file(CONFIGURATION, "\n---\n".join(json.dumps(document) for document in documents))
    for phase in (("certs", "all"), ("kubeconfig", "all"), ("control-plane", "all")):
        command = ["kubeadm", "init", "phase", *phase, "--config", CONFIGURATION]
        subprocess.run(command, check=True, stdout=sys.stderr)


def let_the_kubelet_rotate():
    """What a kubelet has done that has renewed its certificate once: the kubeconfig names a link."""
    config = read_existing(kubelet.CONFIG)
    first = "/var/lib/kubelet/pki/kubelet-client-first.pem"
    write_file(first, credentials_in(config) or "")
    os.symlink(first, kubelet.CURRENT)
    write_file(kubelet.CONFIG, kubelet.naming_current(config))


def certificates():
    """All that kubeadm has issued, by file, as PEM."""
    files = [path for path in glob.glob(f"{PKI}/**/*.crt", recursive=True) if not path.endswith("ca.crt")]
    found = {path: read_existing(path) for path in files}
    for name in ("admin", "controller-manager", "scheduler"):
        found[name] = credentials_in(read_existing(f"/etc/kubernetes/{name}.conf")) or ""
    found["kubelet"] = credentials_in(read_existing(kubelet.CONFIG)) or read_existing(kubelet.CURRENT)
    return found


def expired():
    return sorted(path for path, pem in certificates().items() if expires_within(pem, 0))


def main():
    given = json.load(sys.stdin)
    settings = Settings(**given["settings"])
    # As the first boot does, before kubeadm writes manifests.
    os.makedirs(REPLICA_PATCHES)
    issue(settings, 3)
    if given["rotated"]:
        let_the_kubelet_rotate()
    while len(expired()) < len(certificates()):
        time.sleep(0.2)
    # kubeadm prints, too: standard output is for the answer alone.
    answer = os.fdopen(os.dup(1), "w")
    os.dup2(2, 1)
    before = expired()
    renewal.renew_at_boot(Kubeadm(settings, "unused"), settings.name)
    subject = ("openssl", "x509", "-noout", "-subject", "-nameopt", "RFC2253")
    config = read_existing(kubelet.CONFIG)
    result = {
        "expiredBefore": len(before),
        "expiredAfter": expired(),
        "subject": output(*subject, given=read_existing(kubelet.CURRENT))[1].strip(),
        "issuedByCa": output("openssl", "verify", "-CAfile", f"{PKI}/ca.crt", os.path.realpath(kubelet.CURRENT))[0]
        == 0,
        "isLink": os.path.islink(kubelet.CURRENT),
        "named": config.count(kubelet.CURRENT),
        "embedded": credentials_in(config) is not None,
        "sans": output("openssl", "x509", "-noout", "-ext", "subjectAltName", "-in", f"{PKI}/apiserver.crt")[1],
    }
    valid = certificates()
    renewal.renew_at_boot(Kubeadm(settings, "unused"), settings.name)
    result["renewedAgain"] = certificates() != valid
    json.dump(result, answer)


main()
