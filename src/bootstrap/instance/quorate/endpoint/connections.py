"""Ends connections of this instance, so that clients connect again, to another replica."""

from quorate.journal import say
from quorate.program import output


def end_connections(*which: str):
    """`which`: an expression of `ss`. Where the kernel cannot do it, they end when TCP gives up; nothing waits for that."""
    ended = output("ss", "--no-header", "--tcp", "--kill", *which)[1].splitlines()
    if ended:
        say(f"closed {len(ended)} connections: the endpoint no longer routes to this replica")
