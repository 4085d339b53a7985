"""Process 1 of an instance: what systemd and GCE's guest agent are on a real one.

Its standard output is the serial console. A line `poweroff` on its standard input shuts the instance down; the end of
that input is a loss of power.
"""

import json
import os
import signal
import socketserver
import sys
import threading
from typing import Any

import unit
from supervisor import Service, StartLimit, Supervisor

SOCKET = "/run/quorate-lab-init.sock"
HERE = os.path.dirname(os.path.abspath(__file__))
LOGS = "/var/log/units"
# What runs the startup script on GCE. Units that come after it wait until the script has ended.
STARTUP = "google-startup-scripts.service"


def say(line: str):
    """Writes a line to the serial console."""
    sys.stdout.write(f"{line}\n")
    sys.stdout.flush()


supervisor = Supervisor(say)


def start_unit(name: str, block: bool = True):
    """Starts a unit; one that does its work and ends (`oneshot`) is waited for, unless `block` is false."""
    name = unit.full_name(name)
    settings = unit.read(name)
    unmet = unit.condition_fails(settings)
    if unmet is not None:
        say(f"{name}: skipped, {unmet}")
        return
    variables = unit.environment(settings)

    def last(key: str, default: str):
        return [default, *settings.get(key, [])][-1]

    oneshot = last("Type", "simple") == "oneshot"
    for before in settings.get("ExecStartPre", []):
        supervisor.start(Service(f"{name} (before)", unit.command(before, variables), variables))
        if supervisor.wait(f"{name} (before)") != 0 and not before.startswith("-"):
            raise unit.UnitError(f"ExecStartPre of {name} failed.")
    supervisor.start(
        Service(
            name,
            unit.command(last("ExecStart", ""), variables),
            variables,
            restart=last("Restart", "no"),
            restart_seconds=unit.seconds(last("RestartSec", "100ms")),
            final=frozenset(int(status) for status in last("RestartPreventExitStatus", "").split()),
            oneshot=oneshot,
            burst=int(last("StartLimitBurst", "5")),
            burst_seconds=unit.seconds(last("StartLimitIntervalSec", "10s")),
            output=f"{LOGS}/{name}.log",
            console=last("SyslogIdentifier", name) if last("StandardOutput", "journal") == "journal+console" else None,
            folder=last("WorkingDirectory", "/"),
        )
    )
    if oneshot and block and supervisor.wait(name) != 0:
        raise unit.UnitError(f"Job for {name} failed.")


def start_enabled(after_startup: bool):
    """Starts units that start at boot, and that nobody has started yet: those that wait for the startup script, or the others."""
    for name in unit.enabled():
        try:
            waits = STARTUP in " ".join(unit.read(name).get("After", [])).split()
            if waits == after_startup and name not in supervisor.services:
                start_unit(name)
        except (OSError, unit.UnitError) as error:
            say(f"{name}: {error}")


def run_startup_script():
    supervisor.start(Service(STARTUP, ["/usr/bin/python3", "-u", f"{HERE}/startup.py"], dict(os.environ)))
    supervisor.wait(STARTUP)
    start_enabled(after_startup=True)


def state(name: str):
    """What systemctl calls active, and what it does not."""
    service = supervisor.services.get(unit.full_name(name))
    if service is None or (service.pid is None and not service.wanted):
        return "failed" if service is not None and service.code not in (None, 0) else "inactive"
    return "active" if service.pid is not None else "activating"


def transient(request: dict[str, Any]):
    """Starts a service that has no unit."""
    variables = {"PATH": os.environ["PATH"], "HOME": "/root", **request.get("variables", {})}
    supervisor.start(Service(request["name"], request["words"], variables, output=request["output"]))


def describe(name: str):
    """What the kubelet asks about a service that it has started."""
    service = supervisor.services.get(name)
    if service is None:
        return None
    return {"pid": service.pid, "starts": service.starts, "code": service.code}


def answer(request: dict[str, Any]):
    """Carries out one request of systemctl or of the kubelet."""
    verb, name = request["do"], request.get("name", "")
    if verb == "start":
        start_unit(name, request.get("block", True))
    elif verb == "stop":
        supervisor.stop(unit.full_name(name))
    elif verb == "state":
        return state(name)
    elif verb == "run":
        transient(request)
    elif verb == "end":
        supervisor.stop(name)
    elif verb == "kill":
        supervisor.stop(name, 2)
    elif verb == "describe":
        return describe(name)
    else:
        raise unit.UnitError(f"Unknown operation {verb}.")
    return None


class Handler(socketserver.StreamRequestHandler):
    """One line of JSON in, one out."""

    def handle(self):
        try:
            reply = {"result": answer(json.loads(self.rfile.readline()))}
        except (OSError, KeyError, ValueError, StartLimit, unit.UnitError) as error:
            reply = {"error": f"{error}" or type(error).__name__}
        try:
            self.wfile.write(json.dumps(reply).encode() + b"\n")
        except BrokenPipeError:
            pass


class Server(socketserver.ThreadingMixIn, socketserver.UnixStreamServer):
    daemon_threads = True


def obey():
    """Waits for the power button."""
    for line in sys.stdin:
        if line.strip() == "poweroff":
            say("Shutting down.")
            supervisor.stop_all()
            os.sync()
            say("Powered off.")
            break
    os._exit(0)


def main():
    # Not SIG_IGN: every service would inherit it, and could not be stopped.
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: None)
    say(f"Booting {os.uname().nodename}.")
    server = Server(SOCKET, Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    threading.Thread(target=obey, daemon=True).start()
    gateway = ["/usr/bin/python3", "-u", f"{HERE}/gateway.py"]
    supervisor.start(Service("gateway", gateway, dict(os.environ), restart="always", output=f"{LOGS}/gateway.log"))
    start_enabled(after_startup=False)
    threading.Thread(target=run_startup_script, daemon=True).start()
    while True:
        supervisor.reap()


if __name__ == "__main__":
    main()
