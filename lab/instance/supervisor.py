"""Runs services: starts, stops, restarts and reaps them."""

import os
import signal
import subprocess
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import IO

STOP_SECONDS = 15
# A daemon that ends by one of these has not failed; a service that does its work and ends (`oneshot`) has.
CLEAN = {-signal.SIGHUP, -signal.SIGINT, -signal.SIGTERM, -signal.SIGPIPE}


class StartLimit(Exception):
    """A service was started too often in a short time. Systemd then gives it up."""


@dataclass
class Service:
    """One service and what is known of its process."""

    name: str
    words: list[str]
    variables: dict[str, str]
    # As in units: no, on-failure or always.
    restart: str = "no"
    restart_seconds: float = 0.1
    # Exit statuses after which it is not started again, whatever `restart` says.
    final: frozenset[int] = frozenset()
    oneshot: bool = False
    # So many starts within so many seconds; no limit where one of them is 0.
    burst: int = 0
    burst_seconds: float = 0
    # The file of its output; this process's own output where there is none.
    output: str | None = None
    # What its lines begin with on the serial console, if they are to be there too.
    console: str | None = None
    folder: str = "/"
    pid: int | None = None
    wanted: bool = False
    starts: int = 0
    code: int | None = None

    def starts_again(self):
        """Whether systemd would start it again, now that it has ended."""
        if not self.wanted or self.code in self.final:
            return False
        failed = self.code != 0 and (self.oneshot or self.code not in CLEAN)
        return self.restart == "always" or (self.restart == "on-failure" and failed)


class Supervisor:
    """All services of an instance. Only process 1 may have one: it reaps every process."""

    def __init__(self, log: Callable[[str], None]):
        self.services = {}
        # When each was started lately, by name.
        self._times = {}
        self._log = log
        self._changed = threading.Condition()

    def start(self, service: Service):
        """Starts a service, in the place of one of its name that does not run. Does nothing while one runs. StartLimit."""
        with self._changed:
            current = self.services.get(service.name)
            if current is not None and current.pid is not None:
                current.wanted = True
                return
            self.services[service.name] = service
            self._spawn(service)
            service.wanted = True

    def stop(self, name: str, seconds: float = STOP_SECONDS):
        """Ends a service, by force after a while. Returns when it has ended."""
        with self._changed:
            service = self.services.get(name)
            if service is None:
                return
            service.wanted = False
            for number in (signal.SIGTERM, signal.SIGKILL):
                if service.pid is None:
                    return
                self._signal(service, number)
                self._changed.wait_for(lambda: service.pid is None, seconds)

    def wait(self, name: str):
        """Waits until a service has ended; answers its exit code."""
        with self._changed:
            service = self.services[name]
            self._changed.wait_for(lambda: service.pid is None)
            return service.code

    def stop_all(self):
        """Ends everything, at the same time."""
        threads = [threading.Thread(target=self.stop, args=(name,)) for name in list(self.services)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()

    def reap(self):
        """Takes note of one process that has ended, waiting for it."""
        try:
            pid, status = os.waitpid(-1, 0)
        except ChildProcessError:
            with self._changed:
                self._changed.wait(0.2)
            return
        with self._changed:
            service = next((one for one in self.services.values() if one.pid == pid), None)
            if service is None:
                return
            service.pid = None
            service.code = os.waitstatus_to_exitcode(status)
            self._changed.notify_all()
            service.wanted = service.starts_again()
            if service.wanted:
                self._log(f"{service.name}: ended with {service.code}, starts again")
                timer = threading.Timer(service.restart_seconds, self._start_again, [service])
                timer.daemon = True
                timer.start()
            elif service.code != 0:
                self._log(f"{service.name}: ended with {service.code}")

    def _start_again(self, service: Service):
        with self._changed:
            if service.wanted and service.pid is None and self.services.get(service.name) is service:
                try:
                    self._spawn(service)
                except StartLimit as error:
                    service.wanted = False
                    self._log(str(error))

    def _count(self, service: Service):
        now = time.monotonic()
        lately = [each for each in self._times.get(service.name, []) if now - each < service.burst_seconds]
        if service.burst and len(lately) >= service.burst:
            raise StartLimit(f"{service.name}: Start request repeated too quickly.")
        self._times[service.name] = [*lately, now]

    def _spawn(self, service: Service):
        self._count(service)
        output = service.output
        if output is not None:
            os.makedirs(os.path.dirname(output), exist_ok=True)
            with open(output, "ab") as file:
                process = self._popen(service, subprocess.PIPE if service.console else file)
            if process.stdout is not None:
                threading.Thread(target=self._copy, args=(service, process.pid, process.stdout), daemon=True).start()
        else:
            process = self._popen(service, None)
        service.pid = process.pid
        # Reaping is `reap`'s: Popen must not wait for what is gone by then.
        process.returncode = 0
        service.starts += 1
        self._changed.notify_all()

    def _copy(self, service: Service, pid: int, lines: IO[bytes]):
        """Writes what a service says into its file and onto the serial console, as `journal+console` does."""
        with open(service.output or os.devnull, "ab", buffering=0) as file:
            for line in lines:
                file.write(line)
                self._log(f"{service.console}[{pid}]: {line.decode(errors='replace').rstrip()}")

    @staticmethod
    def _popen(service: Service, output: IO[bytes] | int | None):
        return subprocess.Popen(
            service.words,
            env=service.variables,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=subprocess.STDOUT if output == subprocess.PIPE else output,
            cwd=service.folder,
            start_new_session=True,
        )

    @staticmethod
    def _signal(service: Service, number: int):
        if service.pid is None:
            return
        try:
            os.killpg(service.pid, number)
        except ProcessLookupError:
            pass
