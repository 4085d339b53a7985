"""The agent of any role: one turn after another, for ever, and at once when its metadata changes."""

import json
import os
import threading
import time
from collections.abc import Callable
from contextlib import nullcontext
from typing import Any, TypeVar

from quorate import metadata
from quorate.agent import status
from quorate.agent.duty import Duty
from quorate.agent.update import Updates
from quorate.journal import say
from quorate.settings import AnnouncedMembers, parse_announced

# In seconds. GCE allows ten queries of guest attributes a minute: six reports, and four reads by Quorate.
PERIOD = float(os.environ.get("QUORATE_REPORT_SECONDS", "10"))
# Seconds that a report waits for each turn's duties, so that it has the results of quick ones.
_GRACE = 0.2

T = TypeVar("T")


class Loop:
    """A role's agent derives from it and defines `_observe` and `_duties`."""

    def __init__(self):
        self._announced = AnnouncedMembers(frozenset(), frozenset())
        # None: not known yet.
        self._add_ons: str | None = None
        self._charts: str | None = None
        self._wake = threading.Event()
        self._due = {}
        self._said = {}
        self._threads: dict[str, threading.Thread] = {}
        self._results: dict[str, Any] = {}
        self._exclusive = threading.Lock()
        self._next_report = 0.0
        self._updates = Updates()
        # The instance's metadata; empty until it is read.
        self.attributes: dict[str, str] = {}
        self._latest: tuple[float, dict[str, Any]] = (0, {})

    def run(self):
        """For ever. Nothing that goes wrong in one turn ends it."""
        threading.Thread(target=self._watch, daemon=True).start()
        # The previous agent may have reported just before it was restarted.
        self._next_report = time.monotonic() + PERIOD
        while True:
            if self._wake.wait(max(0, self._next_report - time.monotonic())):
                # A role reads its settings only now and then, and they may be the news.
                self._due.pop("settings", None)
            self._wake.clear()
            self._turn()

    def recent_report(self) -> dict[str, Any]:
        """Returns the last turn's report. OSError if the loop hangs."""
        until, report = self._latest
        if time.monotonic() > until:
            raise OSError("no recent report")
        return report

    def _observe(self) -> dict[str, Any]:
        """Looks at the instance, and returns the core of the report: see `status.report`."""
        raise NotImplementedError

    def _duties(self) -> list[Duty]:
        """Returns the role's table of duties. Called in every turn, after `_observe`."""
        raise NotImplementedError

    def _turn(self):
        report = self._observe()
        duties = [*self._duties(), self._updates.duty()]
        applying = {duty.name for duty in duties if self._try(f"{duty.name} (condition)", duty.when)}
        started = [self._start(duty) for duty in duties if duty.name in applying and self._may_start(duty)]
        deadline = time.monotonic() + _GRACE
        for thread in started:
            thread.join(max(0, deadline - time.monotonic()))
        for duty in duties:
            if duty.name not in applying:
                self._results.pop(duty.name, None)
            report |= self._try(f"{duty.name} (report)", lambda: duty.report(self._results.get(duty.name))) or {}
        self._latest = (time.monotonic() + 60, report)
        # A turn that a metadata change has started early does its duties, but must not exceed the rate limit.
        if time.monotonic() >= self._next_report:
            self._try("report", lambda: self._report(report))
            self._next_report = time.monotonic() + PERIOD

    def _report(self, report: dict[str, Any]):
        metadata.write_guest_attribute(status.ATTRIBUTE, json.dumps(report))
        self._updates.completed_turn()

    def _may_start(self, duty: Duty):
        thread = self._threads.get(duty.name)
        return not (thread and thread.is_alive()) and self._is_due(duty.name, duty.every)

    def _start(self, duty: Duty):
        def work():
            with self._exclusive if duty.exclusive else nullcontext():
                self._results[duty.name] = self._try(duty.name, duty.run)

        thread = self._threads[duty.name] = threading.Thread(target=work, daemon=True)
        thread.start()
        return thread

    def _exit(self, reason: str):
        """Ends the agent as soon as no exclusive duty runs. systemd starts it again."""
        if self._exclusive.acquire(blocking=False):
            raise SystemExit(reason)
        self._due.pop("settings", None)

    def _watch(self):
        """Keeps what the metadata announces, and wakes the agent when anything of it changes."""
        etag, known = "0", None
        while True:
            try:
                attributes, etag = metadata.wait_for_change("instance/attributes", etag, 60)
                if attributes != known:
                    self._updates.announce(attributes.get("startup-script", ""))
                    self._announced = parse_announced(attributes["quorate-members"])
                    self._add_ons = attributes.get("quorate-addons", "")
                    self._charts = attributes.get("quorate-charts", "")
                    known = self.attributes = attributes
                    self._wake.set()
            except (OSError, KeyError, ValueError):
                time.sleep(2)

    def _is_due(self, chore: str, every: float):
        now = time.monotonic()
        if now < self._due.get(chore, 0):
            return False
        self._due[chore] = now + every
        return True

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
