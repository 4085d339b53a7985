"""Wiring only: `python3 -m quorate boot` at each start until it succeeds, `agent` all the time, `update` for a new agent."""

import sys

from quorate.agent.update import update
from quorate.journal import NEEDS_HELP, Halt, say
from quorate.program import ProgramFailed
from quorate.roles import role_of
from quorate.settings import read_settings


def main(arguments: list[str]):
    if arguments == ["update"]:
        update()
        return 0
    if arguments not in (["boot"], ["agent"]):
        print("usage: python3 -m quorate boot|agent|update", file=sys.stderr)
        return 2
    try:
        settings = read_settings()
        role = role_of(settings)
        if arguments == ["boot"]:
            role.boot(settings)
        else:
            role.Agent(settings).run()
    except Halt as reason:
        say(f"stopped: {reason}")
        return NEEDS_HELP
    except ProgramFailed as reason:
        say(f"failed, retrying: {reason}")
        return 1
    return 0


sys.exit(main(sys.argv[1:]))
