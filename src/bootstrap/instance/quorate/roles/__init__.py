"""What an instance is for: a module for each role, which says how it boots and what its agent does in each turn."""

from quorate.journal import Halt
from quorate.roles import api_server, control_plane, etcd_node, worker
from quorate.settings import Settings

# By the metadata value `quorate-role`. A role has `boot(settings)` and `Agent(settings)`: see `control_plane`.
ROLES = {
    "init": control_plane,
    "join": control_plane,
    "etcd-init": etcd_node,
    "etcd-join": etcd_node,
    "worker": worker,
}


def role_of(settings: Settings):
    """The module for this instance's role. Halt for a role that is unknown here."""
    if settings.role not in ROLES:
        raise Halt(f"this agent does not support the role {settings.role!r}")
    return api_server if settings.etcd_servers else ROLES[settings.role]
