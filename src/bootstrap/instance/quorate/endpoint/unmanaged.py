"""
The endpoint `unmanaged`: a load balancer of somebody else's, which connects to the instance's own address. Nobody can tell it
to leave a replica out. So a replica that is closed refuses its connections, health checks too: it sends clients elsewhere,
while connections that are open go on for a while.
"""

import ipaddress
from contextlib import contextmanager, suppress

from quorate.endpoint.closed import is_closed
from quorate.endpoint.nft import nft
from quorate.journal import say
from quorate.program import ProgramFailed, read_existing, write_file
from quorate.settings import Settings

PACKAGES = ()
_HOSTS = "/etc/hosts"
_TABLE = ("inet", "quorate_closed")
_OWN_API = ("ip", "quorate_own_api")
_MARK = "# quorate: this replica asks its own API server"


def packets(settings: Settings):
    """Which packets to the API's port are the endpoint's, each an expression of nftables; no packet fits two."""
    return (f"ip saddr {_ranges(settings)}",)


class Intake:
    """Refuses the load balancer's connections while this instance is closed; see `KINDS`."""

    # Its packets need no route, and it knows the others.
    accepted, needed = True, False

    def __init__(self, settings: Settings):
        self._settings = settings
        self._closed = False

    def is_traffic(self, local: str, peer: str):
        address = ipaddress.ip_address(peer)
        ranges = [ipaddress.ip_network(network) for network in self._settings.allowed]
        return peer != self._settings.ip and any(address in network for network in ranges)

    def leads_here(self):
        self._closed = is_closed(self._closed)
        return not self._closed

    def connections(self):
        return [("sport", "=", f":{self._settings.port}", "and", "(", *_peers(self._settings), ")")]

    def keep(self, _: bool):
        # Without it, the way through the load balancer is left.
        with suppress(ProgramFailed):
            _answer_here(self._settings)
        refusing = nft("list", "table", *_TABLE)[0] == 0
        if self._closed and not refusing:
            nft("-f", "-", given=_refusal(self._settings))
            say("refusing new connections from the load balancer")
        if refusing and not self._closed:
            nft("delete", "table", *_TABLE)
            say("accepting connections from the load balancer again")


def intake(settings: Settings):
    """Lets its traffic in, and ends it; see `KINDS`."""
    return Intake(settings)


@contextmanager
def answered_here(settings: Settings):
    """Lets this instance answer at the endpoint, where kubeadm asks while it begins the cluster. That stays so. ProgramFailed."""
    _answer_here(settings)
    yield


def _answer_here(settings: Settings):
    """kube-proxy asks at the endpoint, and the load balancer may not know any replica yet (B4). ProgramFailed."""
    if not _is_address(settings.endpoint):
        _write_hosts(f"{settings.ip} {settings.endpoint} {_MARK}\n")
    elif nft("list", "table", *_OWN_API)[0] != 0 and nft("-f", "-", given=_diversion(settings))[0] != 0:
        raise ProgramFailed("nft cannot redirect the endpoint to the local API server")


def _diversion(settings: Settings):
    """Not a local route: the load balancer may connect from the same address, and needs its answers."""
    return f"""
table {" ".join(_OWN_API)} {{
  chain output {{
    type nat hook output priority -110; policy accept;
    ip daddr {settings.endpoint} tcp dport {settings.port} dnat to {settings.ip}
  }}
}}
"""


def _refusal(settings: Settings):
    """Before the chain that counts: what is refused is no traffic."""
    new = "tcp flags & (syn | ack) == syn"
    return f"""
table {" ".join(_TABLE)} {{
  chain input {{
    type filter hook input priority -160; policy accept;
    tcp dport {settings.port} ip saddr {_ranges(settings)} {new} reject with tcp reset
  }}
}}
"""


def _write_hosts(line: str):
    try:
        hosts = read_existing(_HOSTS)
        if line not in hosts:
            write_file(_HOSTS, f"{hosts.rstrip()}\n{line}", 0o644)
    except OSError as error:
        raise ProgramFailed(f"{_HOSTS} cannot be written: {error}") from error


def _is_address(host: str):
    try:
        return ipaddress.ip_address(host) is not None
    except ValueError:
        return False


def _ranges(settings: Settings):
    return f"{{ {', '.join(settings.allowed)} }}"


def _peers(settings: Settings):
    words = [word for network in settings.allowed for word in ("or", "dst", network)]
    return words[1:]
