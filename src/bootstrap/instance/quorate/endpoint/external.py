"""
The endpoint `external`: an address of the world, on an instance or on a passthrough load balancer. Its packets go to
that address; those of a load balancer that rewrites them come from outside anyway, as do health checks, which
only backends get.
"""

import ipaddress
from contextlib import contextmanager
from typing import Any

from quorate.endpoint.forwarding import Forwarding, addresses
from quorate.endpoint.route import BOOT, Route
from quorate.program import ProgramFailed
from quorate.settings import Settings

PACKAGES = ()
# Networks whose addresses are of the cluster's own network, or of nobody.
_INSIDE = [
    ipaddress.ip_network(network)
    for network in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16")
]


def packets(settings: Settings):
    """Which packets to the API's port are the endpoint's, each an expression of nftables; no packet fits two."""
    inside = ", ".join(str(network) for network in _INSIDE)
    own = ", ".join(addresses(settings))
    return (
        f"ip daddr {{ {own} }} ip saddr != {settings.pod_cidr}",
        f"ip daddr != {{ {own} }} ip saddr != {{ {inside} }}",
    )


def _is_traffic(settings: Settings, local: str, peer: str):
    if peer in (settings.ip, *addresses(settings)):
        return False
    if local in addresses(settings):
        # Pods on this instance reach it by the local route, whatever the load balancer does.
        return ipaddress.ip_address(peer) not in ipaddress.ip_network(settings.pod_cidr)
    return not _is_inside(peer)


def _way(settings: Settings, interface: dict[str, Any]):
    """
    How packets to the endpoint come to this instance, by its network interface in the metadata. `forwarded`: by a load
    balancer that leaves the endpoint's IP in them, so that only a local route lets them in. `translated`: to the instance's
    own address. None: not at all.
    """
    if any(address in interface.get("forwardedIps", []) for address in addresses(settings)):
        return "forwarded"
    external = [config.get("externalIp") for config in interface.get("accessConfigs", [])]
    return "translated" if settings.endpoint in external else None


def intake(settings: Settings):
    """Lets its traffic in, and ends it; see `KINDS`."""
    return Forwarding(settings, _way, _is_traffic)


@contextmanager
def answered_here(settings: Settings):
    """
    Lets this instance answer at the endpoint's address while kubeadm, which asks there, begins the cluster: nobody
    else can serve it yet, and the route to oneself through a load balancer is none to depend on (B4).
    """
    route = Route(settings.endpoint, BOOT)
    if not route.add():
        raise ProgramFailed(f"the local route of {settings.endpoint} cannot be added")
    try:
        yield
    finally:
        route.remove()


def _is_inside(address: str):
    found = ipaddress.ip_address(address)
    return found.version == 6 or any(found in network for network in _INSIDE)
