"""The agent of any role: one turn after another, for ever, and at once when its metadata changes."""

import os
import threading
import time
from collections.abc import Callable
from typing import TypeVar

from quorate import metadata
from quorate.journal import say
from quorate.settings import AnnouncedMembers, parse_announced

# In seconds. GCE takes about ten guest attributes a minute from an instance.
PERIOD = float(os.environ.get("QUORATE_REPORT_SECONDS", "10"))

T = TypeVar("T")


class Loop:
    """A role's agent derives from it and says in `_turn` what it does."""

    def __init__(self):
        self._announced = AnnouncedMembers(frozenset(), frozenset())
        # None: not known yet.
        self._add_ons: str | None = None
        self._charts: str | None = None
        self._wake = threading.Event()
        self._due = {}
        self._said = {}
        self._threads: dict[str, threading.Thread] = {}

    def run(self):
        """For ever. Nothing that goes wrong in one turn ends it."""
        threading.Thread(target=self._watch, daemon=True).start()
        while True:
            if self._wake.wait(PERIOD):
                # A role reads its settings only now and then, and they may be the news.
                self._due.pop("settings", None)
            self._wake.clear()
            self._turn()

    def _turn(self):
        raise NotImplementedError

    def _watch(self):
        """Keeps what the metadata announces, and wakes the agent when anything of it changes."""
        etag, known = "0", None
        while True:
            try:
                attributes, etag = metadata.wait_for_change("instance/attributes", etag, 60)
                if attributes != known:
                    self._announced = parse_announced(attributes["quorate-members"])
                    self._add_ons = attributes.get("quorate-addons", "")
                    self._charts = attributes.get("quorate-charts", "")
                    known = attributes
                    self._wake.set()
            except (OSError, KeyError, ValueError):
                time.sleep(2)

    def _is_due(self, chore: str, every: float):
        now = time.monotonic()
        if now < self._due.get(chore, 0):
            return False
        self._due[chore] = now + every
        return True

    def _in_background(self, chore: str, action: Callable[[], object], every: float = 0):
        """Starts what no report may wait for, unless it still runs, or was started less than `every` seconds ago."""
        if (chore not in self._threads or not self._threads[chore].is_alive()) and self._is_due(chore, every):
            self._threads[chore] = threading.Thread(target=self._try, args=(chore, action), daemon=True)
            self._threads[chore].start()

    def _try(self, what: str, action: Callable[[], T]):
        """The action's result; None where it failed, which is said once for each reason."""
        try:
            result = action()
            self._said.pop(what, None)
            return result
        except Exception as error:  # pylint: disable=broad-except
            if self._said.get(what) != repr(error):
                say(f"{what}: {error!r}")
            self._said[what] = repr(error)
            return None
