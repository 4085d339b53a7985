"""Whose data disk it is, and how far its instance has come: written on the disk, and on the boot disk beside it."""

import json
from collections.abc import Callable, Iterable

from quorate.etcd import disk, manifest
from quorate.journal import Halt, say
from quorate.program import read_file, write_file
from quorate.settings import Settings

# In this order. `claimed`: nothing has been done yet. `member`: etcd has data, and this instance only ever boots.
PHASES = ("claimed", "init-begun", "join-begun", "member")
_ON_DISK = f"{disk.MOUNT}/identity.json"
_ON_BOOT_DISK = "/var/lib/quorate/identity.json"


class Identity:
    """One instance's claim of one data disk, or of its boot disk alone."""

    def __init__(self, owner: dict[str, str], phase: str, places: Iterable[str]):
        self._owner = owner
        self._places = tuple(places)
        self.phase = phase

    def advance(self, phase: str):
        """Remembers how far this replica has come."""
        assert PHASES.index(phase) >= PHASES.index(self.phase)
        self.phase = phase
        text = json.dumps({**self._owner, "phase": phase}, indent=2) + "\n"
        for place in self._places:
            write_file(place, text)
        say(f"entering phase: {phase}")


def claim(settings: Settings):
    """
    The identity that this instance and its mounted data disk agree on (R9). Halt where they do not: another cluster's
    disk, an old disk under a new instance, an empty disk where data was.
    """
    owner = _owner(settings)
    on_disk, on_boot_disk = _read(_ON_DISK), _read(_ON_BOOT_DISK)
    reason = refusal(owner, on_disk, on_boot_disk, disk.is_empty())
    if reason is not None:
        raise Halt(reason)
    # The data disk first: this function knows what a crash in between looks like.
    identity = Identity(owner, "claimed" if on_disk is None else on_disk["phase"], (_ON_DISK, _ON_BOOT_DISK))
    if on_disk != on_boot_disk or on_disk is None:
        identity.advance(identity.phase)
    return identity


def inherit_disk(settings: Settings, set_aside: Callable[[], None]) -> None:
    """Gives a seed the data disk of an earlier instance of its name, once the old data is set aside. `claim` refuses any other."""
    owner, found = _owner(settings), _read(_ON_DISK) or {}
    if [key for key in owner if found.get(key) != owner[key]] == ["instance"]:
        set_aside()
        Identity(owner, "claimed", (_ON_DISK,)).advance("claimed")


def is_member() -> bool:
    """True once this instance's first boot has succeeded."""
    return (_read(_ON_BOOT_DISK) or {}).get("phase") == "member"


def claim_boot_disk(settings: Settings):
    """The identity of an instance without a data disk. Its boot disk goes with it, and so can be no other one's."""
    found = _read(_ON_BOOT_DISK)
    return Identity(_owner(settings), (found or {}).get("phase", "claimed"), (_ON_BOOT_DISK,))


def is_etcd_settled():
    """
    Whether etcd is there to stay. While the first replica begins a cluster, it is restarted once, and nobody may rely on it before.
    Of a member, the manifest says nothing about that: `kubeadm upgrade` rewrites it.
    """
    return is_member() or manifest.is_settled()


def _owner(settings: Settings):
    return {
        "project": settings.project,
        "cluster": settings.cluster,
        "replica": settings.name,
        "instance": settings.instance_id,
    }


def refusal(owner: dict[str, str], on_disk: dict[str, str] | None, on_boot_disk: dict[str, str] | None, empty: bool):
    """Why this instance may not use its data disk; None when it may. Both identities may be None."""
    if on_disk is None:
        if on_boot_disk is not None:
            return "the data disk was swapped: this instance was set up with another disk"
        return None if empty else "the data disk has files but no identity file"
    for key in ("project", "cluster", "replica"):
        if on_disk.get(key) != owner[key]:
            return f"the data disk belongs to {key} {on_disk.get(key)!r}, and this is {owner[key]!r}"
    if on_disk.get("instance") != owner["instance"]:
        return "the data disk belongs to an earlier instance of this name: a new member needs a fresh disk"
    if on_boot_disk is None and on_disk.get("phase") != "claimed":
        return "the boot disk is new, but the data disk is in use already"
    return None


def _read(path: str):
    text = read_file(path)
    if text is None:
        return None
    try:
        value = json.loads(text)
        return value if isinstance(value, dict) and value.get("phase") in PHASES else {}
    except ValueError:
        return {}
