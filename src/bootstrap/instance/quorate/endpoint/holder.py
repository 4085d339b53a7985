"""Which replica has a virtual IP: an alias IP of its network interface, which only one can have at a time."""

import json
import os
import socket
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial

from quorate import compute_engine, metadata
from quorate.endpoint.balancer import ABLE, ELECTED, FRONT, INTAKE, Balancer, is_alive
from quorate.journal import say
from quorate.peers import Peer
from quorate.program import remove_file, write_file
from quorate.settings import Settings
from quorate.tls import is_ready

_KUBELET_HEALTH, _KUBELET = 10248, 10250
_ALIASES = "instance/network-interfaces/0/ip-aliases/?recursive=true"
# In seconds. Moving the address costs more than a restart of HAProxy; and without the API server here it sends clients further.
_HAPROXY_MAY_LACK = 3
_API_MAY_LACK = 30
_CUT_OFF_MAY_LACK = 5
_ASK_AGAIN = 10
_LONGEST_CHANGE = 60
# Where two replicas do not reach each other, each believes that the other one is gone. So nobody takes the address often.
_TAKES, _WITHIN, _PAUSE = 3, 600, 300


@dataclass(frozen=True)
class View:
    """What decides about the address, as one replica sees it."""

    has_address: bool
    # Whether this replica may hold it, and whether keepalived has elected it.
    able: bool
    elected: bool
    # Whether somebody serves at the address, or did so a moment ago. Only asked of those who do not have it.
    answered: Callable[[], bool]
    # Whether another replica could serve there.
    has_successor: Callable[[], bool]


def decide(view: View):
    """`take` it, `give up`, or None: it stays where it is."""
    if view.has_address:
        return "give up" if not view.able and view.has_successor() else None
    return "take" if view.able and view.elected and not view.answered() else None


class Holder:
    """Takes the address for this replica, and gives it up."""

    def __init__(self, settings: Settings, balancer: Balancer):
        self._settings = settings
        self._balancer = balancer
        self._own = Peer(settings.name, settings.zone, settings.ip)
        # Whatever has not been seen yet counts as seen when this began.
        self._begun = time.monotonic()
        self._seen = {}
        self._taken = []
        self._probers = ThreadPoolExecutor(max_workers=9)
        self._said = None
        # Whether it leads here, as the metadata server says; and whether clients would miss this replica, closed as it is.
        self.has_address = False
        self.missed = False

    def watch(self):
        """For ever."""
        while True:
            try:
                self.turn()
                self._said = None
            except (OSError, ValueError, KeyError) as error:
                if str(error) != self._said:
                    say(f"virtual IP: {error}")
                self._said = str(error)
            time.sleep(1)

    def turn(self):
        """One look, and what follows from it. OSError, ValueError, KeyError."""
        able = self._is_able()
        if not able:
            remove_file(ABLE)
        elif not os.path.exists(ABLE):
            write_file(ABLE, "")
        self.has_address = f"{self._settings.endpoint}/32" in json.loads(metadata.read(_ALIASES, 3))
        action = decide(View(self.has_address, able, self._is_elected(), self._is_answered, self._has_successor))
        if action == "give up":
            say("releasing the virtual IP")
            self._change(self._own, False)
        elif action == "take" and not self._has_taken_often():
            self._take()
        self.missed = self._balancer.closed and len(self._balancer.others) > 0 and not self._is_answered()

    def _is_able(self):
        """Whether this replica may hold the address: it is open, and nothing that it needs is gone for long."""
        haproxy, api, kubelet, *others = self._ask(
            is_alive,
            lambda: is_ready("127.0.0.1", self._settings.port, timeout=1),
            lambda: _listens("127.0.0.1", _KUBELET_HEALTH),
            *(partial(_listens, other.ip, FRONT) for other in self._balancer.others),
        )
        # Cut off from all others, it does not serve: their etcd has a quorum without it.
        api_may_lack = _API_MAY_LACK if any(others) or not others else _CUT_OFF_MAY_LACK
        return (
            not self._balancer.closed
            and self._lately("HAProxy", haproxy, _HAPROXY_MAY_LACK)
            and self._lately("API server", api, api_may_lack)
            and self._lately("kubelet", kubelet, _API_MAY_LACK)
        )

    def _has_successor(self):
        def could_take(other: Peer):
            ready = is_ready(other.ip, INTAKE, timeout=1)
            return ready and _listens(other.ip, FRONT) and _listens(other.ip, _KUBELET)

        return any(self._ask(*(partial(could_take, other) for other in self._balancer.others)))

    def _ask(self, *questions: Callable[[], bool]):
        """The answers, in a second or a few."""
        return list(self._probers.map(lambda question: question(), questions))

    def _lately(self, what: str, is_there: bool, seconds: float):
        """Whether it was there within these seconds."""
        now = time.monotonic()
        if is_there:
            self._seen[what] = now
        return now - self._seen.get(what, self._begun) < seconds

    def _is_elected(self):
        if not self._balancer.others:
            return True
        with socket.socket() as probe:
            try:
                probe.bind((ELECTED, 0))
                return True
            except OSError:
                return False

    def _is_answered(self):
        here = self.has_address
        return here or self._lately("address", _listens(self._settings.endpoint, self._settings.port), _HAPROXY_MAY_LACK)

    def _has_taken_often(self):
        now = time.monotonic()
        self._taken = [at for at in self._taken if now - at < _WITHIN]
        return len(self._taken) >= _TAKES and now - self._taken[-1] < _PAUSE

    def _take(self):
        say(f"no replica answers at {self._settings.endpoint}: taking over the virtual IP")
        self._taken.append(time.monotonic())
        for other in self._balancer.others:
            try:
                self._change(other, False)
            except (OSError, ValueError, KeyError) as error:
                # It may never have had it. Where it has, Compute Engine refuses the last call.
                say(f"virtual IP: {error}")
        self._change(self._own, True)
        say(f"has {self._settings.endpoint}")

    def _change(self, peer: Peer, has: bool):
        """Lets an instance have the address or not, and waits until it is so. OSError, ValueError, KeyError."""
        address, project = self._settings.endpoint, self._settings.project
        begun, asked = time.monotonic(), float("-inf")
        while True:
            interface = compute_engine.interface(project, peer)
            if interface is None or (address in interface.alias_ips) == has:
                return
            now = time.monotonic()
            if now - begun > _LONGEST_CHANGE:
                raise TimeoutError(f"timed out {'adding' if has else 'removing'} the alias IP {address} {'to' if has else 'from'} {peer.name}")
            if now - asked > _ASK_AGAIN:
                kept = [each for each in interface.alias_ips if each != address]
                compute_engine.set_alias_ips(project, peer, interface, [*kept, *([address] if has else [])])
                asked = now
            time.sleep(0.5)


def _listens(host: str, port: int):
    try:
        with socket.create_connection((host, port), timeout=1):
            return True
    except OSError:
        return False
