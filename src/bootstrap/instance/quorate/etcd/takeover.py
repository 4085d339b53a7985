"""Takes the lead from a member that is to be removed and does not know it, because its zone's API is down."""

import time

from quorate.etcd.client import Etcd, member_at
from quorate.journal import say
from quorate.settings import AnnouncedMembers


class Takeover:
    def __init__(self, patience: float) -> None:
        """`patience`: the seconds that a leader gets to hand over by itself."""
        self._patience = patience
        self._seen: tuple[str, float] | None = None

    def act(self, etcd: Etcd, announced: AnnouncedMembers) -> None:
        """Asks such a leader to hand over to this follower, which then removes it. OSError, ValueError."""
        leaving = announced.remove - announced.members
        if not leaving:
            self._seen = None
            return
        status = etcd.status()
        members = {member.id: member for member in etcd.members(linearizable=False)}
        leader, own = members.get(status.leader), members.get(status.id)
        if leader is None or own is None or leader.name not in leaving or own.name not in announced.members:
            self._seen = None
            return
        if self._seen is None or self._seen[0] != leader.id:
            self._seen = (leader.id, time.monotonic())
        if time.monotonic() - self._seen[1] >= self._patience:
            say(f"taking leadership from {leader.name} ({leader.id}): it is being removed and has not transferred it")
            member_at(leader.host).move_leader(own.id)
