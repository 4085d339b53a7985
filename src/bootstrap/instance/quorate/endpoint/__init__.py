"""What on an instance follows from the kind of the cluster's endpoint: a module for each kind, and what they share."""

from quorate.endpoint import external, internal, unmanaged, virtual_ip
from quorate.journal import Halt
from quorate.settings import Settings

# By `endpoint.kind` in the cluster's metadata. A kind has `packets` and `answered_here`: see `external`; and the names of packages that
# instances need for it. And it has `intake`, an object for the agent: `leads_here()` says whether the endpoint leads to this
# instance, `is_traffic(local, peer)` whether a connection to the API's port at `local` came through it from somebody else,
# `connections()` which ones did, each an expression of `ss`, `keep(used)` lets its traffic in or ends it, `accepted` is whether this
# instance takes what is sent to it, and `needed` whether others still reach the endpoint only through this instance.
KINDS = {"external": external, "internal": internal, "unmanaged": unmanaged, "virtualIp": virtual_ip}


def endpoint_of(settings: Settings):
    """The module for the endpoint of this instance's cluster. Halt for a kind that is unknown here."""
    if settings.endpoint_kind not in KINDS:
        raise Halt(f"this agent does not support the endpoint kind {settings.endpoint_kind!r}")
    return KINDS[settings.endpoint_kind]
