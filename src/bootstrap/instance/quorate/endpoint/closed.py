"""Replicas that must refuse connections from a load balancer, because Quorate does not control that."""

from urllib.error import HTTPError

from quorate import metadata

_CLOSED = "instance/attributes/quorate-closed"


def is_closed(before: bool):
    """Whether this instance is; as it was before, while the metadata server does not answer."""
    try:
        return metadata.read(_CLOSED, 3) == "true"
    except HTTPError as error:
        # No such attribute: it is open.
        return before and error.code != 404
    except OSError:
        return before
