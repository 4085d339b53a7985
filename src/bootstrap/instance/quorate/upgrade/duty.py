"""Upgrades an instance's components in place, and reports the versions that they have reached."""

import re
from collections.abc import Sequence
from typing import Any, Protocol

from quorate.agent.duty import Duty
from quorate.etcd.identity import is_member
from quorate.journal import say
from quorate.program import ProgramFailed, read_file, write_file
from quorate.settings import Settings, current_settings

# Has a file for each component, with the version that it has reached, or one of the words below.
_RECEIPTS = "/var/lib/quorate/versions"
_NEW, _CHANGING = "new", "changing"


class Component(Protocol):
    """What has one version. Every method may raise OSError, ValueError or ProgramFailed, and is safe to repeat."""

    # Its key in the report.
    name: str
    wanted: str

    def installed(self) -> str:
        """Returns the version on the disk."""
        ...

    def prepare(self) -> None:
        """Downloads all that the wanted version needs, and changes nothing that runs."""

    def advance(self) -> str | None:
        """Takes the next step. Returns what it waits for, or None once the wanted version runs."""


class Upgrades:
    def __init__(self, settings: Settings, components: Sequence[Component]) -> None:
        self._settings = settings
        self._components = components
        self._prepared: set[str] = set()
        self._waits_for: str | None = None

    def duty(self) -> Duty:
        return Duty("upgrade", self._reconcile, when=self._next, report=self._report, exclusive=True)

    def _next(self) -> Component | None:
        return next((each for each in self._components if is_member() and _receipt(each.name) != each.wanted), None)

    def _report(self, _: None) -> dict[str, Any]:
        reached = {each.name: _receipt(each.name) for each in self._components}
        versions = {name: None if version in (_NEW, _CHANGING) else version for name, version in reached.items()}
        return {"versions": versions, "upgradeWaitsFor": self._waits_for}

    def _reconcile(self) -> None:
        while component := self._next():
            try:
                reason = self._advance(component)
            except (OSError, ValueError, ProgramFailed) as error:
                reason = str(error)
            # Only characters that a report may have.
            reason = reason and re.sub(r"(?a)(::+|[^\w.,:/()=+-])+", " ", f"{component.name}: {reason}")[:400]
            if reason not in (None, self._waits_for):
                say(f"upgrade of {reason}")
            self._waits_for = reason
            if reason is not None:
                return
            write_file(f"{_RECEIPTS}/{component.name}", component.wanted)

    def _advance(self, component: Component) -> str | None:
        name, wanted = component.name, component.wanted
        if name not in self._prepared:
            reached, installed = _receipt(name), component.installed()
            if reached != _CHANGING and installed == wanted:
                return None
            # Somebody has upgraded it by hand. The metadata does not know that, so following it would be a downgrade.
            if reached is None and number(installed) > number(wanted):
                return None
            if (
                reached not in (None, _NEW, _CHANGING)
                and number(installed)[:2] > max(number(reached), number(wanted))[:2]
            ):
                return f"{installed} was installed by hand, and {wanted} would be a downgrade"
            say(f"changing {name} from {installed} to {wanted}")
            component.prepare()
            # A download can outlast the plan that has asked for it.
            if current_settings() != self._settings:
                return "the metadata has changed"
            write_file(f"{_RECEIPTS}/{name}", _CHANGING)
            self._prepared.add(name)
        return component.advance()


def mark_as_new() -> None:
    """Records that kubeadm chooses the control plane's first version, which may be newer than the metadata's."""
    write_file(f"{_RECEIPTS}/controlPlane", _NEW)


def number(version: str) -> tuple[int, ...]:
    """Returns a version for comparisons."""
    return tuple(int(part) for part in re.findall(r"\d+", version)[:3])


def _receipt(name: str) -> str | None:
    return read_file(f"{_RECEIPTS}/{name}")
