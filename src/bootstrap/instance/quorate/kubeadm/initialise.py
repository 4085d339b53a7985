"""The first replica: makes the cluster's keys, stores them, and lets kubeadm begin the cluster (C1)."""

import secrets as random
from collections.abc import Sequence

from quorate import tls
from quorate.endpoint import endpoint_of
from quorate.kubeadm.place import place_of_etcd
from quorate.etcd.identity import Identity
from quorate.journal import Halt, Wait, say
from quorate.kubeadm import api_certificate, keys
from quorate.kubeadm.commands import Kubeadm, use_local_api
from quorate.program import ProgramFailed, read_file, write_file
from quorate.secret_manager import Secrets
from quorate.settings import Settings

_TOKEN = "/var/lib/quorate/etcd-token"


def initialise(settings: Settings, identity: Identity):
    """Only while the CA's secret has no version, or where this instance has begun already. Halt, ProgramFailed."""
    secrets = Secrets(settings.project, settings.cluster)
    resumed = identity.phase == "init-begun"
    if not resumed:
        if keys.are_stored(secrets):
            raise Halt("a cluster CA already exists in Secret Manager: the cluster is already initialised")
        identity.advance("init-begun")
    wait = Wait()
    etcd = place_of_etcd(settings)
    etcd.prepare(settings, wait)
    kubeadm = Kubeadm(settings, _etcd_token(settings))
    keys.generate(kubeadm)
    keys.upload(secrets)
    api_certificate.issue(kubeadm, settings)
    say("initialising the cluster")
    start(settings, kubeadm, resumed, wait)
    use_local_api(settings)
    etcd.settle(settings)
    while not tls.is_ready(settings.ip, settings.port):
        wait.because("the API server is not ready yet")
    identity.advance("member")


def start(settings: Settings, kubeadm: Kubeadm, resumed: bool, wait: Wait, skipped: Sequence[str] = ()):
    """Lets kubeadm start an API server that needs no other one."""
    with endpoint_of(settings).answered_here(settings):
        while not _begin(kubeadm, resumed, wait, skipped):
            resumed = True


def _begin(kubeadm: Kubeadm, resumed: bool, wait: Wait, skipped: Sequence[str]):
    try:
        kubeadm.init(resumed, skipped)
        return True
    except ProgramFailed as error:
        wait.because(str(error))
        return False


def _etcd_token(settings: Settings):
    """Chosen once; etcd's identities derive from it."""
    token = read_file(_TOKEN)
    if token is None:
        token = f"{settings.cluster}-{random.token_hex(8)}"
        write_file(_TOKEN, token)
    return token
