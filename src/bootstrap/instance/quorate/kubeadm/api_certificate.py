"""The API server's certificate, with the names that the cluster's file adds. The server takes another one without a restart."""

import functools
import json
import os
import re
import ssl

from quorate.journal import say
from quorate.kubeadm.commands import Kubeadm
from quorate.program import ProgramFailed, output, read_file, write_file
from quorate.settings import Settings
from quorate.tls import PKI

_CERTIFICATE = f"{PKI}/apiserver.crt"
_FILES = (_CERTIFICATE, f"{PKI}/apiserver.key")
# The names that were added when it was issued: it does not tell which are kubeadm's own.
_ADDED = "/var/lib/quorate/extra-sans.json"


def is_current(settings: Settings):
    """Whether there is a certificate, and it was issued with the names that the cluster's file adds now."""
    return os.path.exists(_CERTIFICATE) and (read_file(_ADDED) or "[]") == _text(settings)


def issue(kubeadm: Kubeadm, settings: Settings):
    """Issues it again unless it is current. ProgramFailed, OSError."""
    if is_current(settings):
        return
    say("issuing the API server's certificate")
    # kubeadm keeps what it finds. The certificate goes first: where it is missing, the next attempt issues both.
    _rename({path: _kept(path) for path in _FILES})
    try:
        kubeadm.init_phase("certs", "apiserver")
    except (OSError, ProgramFailed):
        # The API server could not start again without them.
        _rename({_kept(path): path for path in _FILES})
        raise
    write_file(_ADDED, _text(settings))


def names_served(settings: Settings):
    """Those of the names that the cluster's file adds for which this replica's API server answers now. OSError, ValueError."""
    if not settings.extra_sans:
        return []
    names = _names_in(ssl.get_server_certificate(("127.0.0.1", settings.port), timeout=3))
    return [name for name in settings.extra_sans if name in names]


@functools.lru_cache(maxsize=4)
def _names_in(certificate: str):
    status, text = output("openssl", "x509", "-noout", "-ext", "subjectAltName", given=certificate)
    if status != 0:
        raise ValueError("not a valid certificate")
    return frozenset(re.findall(r"(?:DNS|IP Address):([^,\s]+)", text))


def _kept(path: str):
    """Where a file waits until there is another one."""
    return f"{path}.old"


def _rename(files: dict[str, str]):
    for path, other in files.items():
        if os.path.exists(path):
            os.rename(path, other)


def _text(settings: Settings):
    return json.dumps(list(settings.extra_sans))
