"""Running other programs, and writing files so that a crash leaves the old or the new, never half."""

import glob
import os
import signal
import subprocess
import time
from collections.abc import Callable
from contextlib import suppress

from quorate.journal import say


class ProgramFailed(Exception):
    """`said`: all that the program has written about it, where that was not printed."""

    def __init__(self, message: str, said: str = ""):
        super().__init__(message)
        self.said = said


def run(*command: str, timeout: float | None = None):
    """Runs a program with its output on the console. ProgramFailed."""
    say("running " + " ".join(command[:5]))
    status = subprocess.run(command, stdin=subprocess.DEVNULL, check=False, timeout=timeout).returncode
    if status != 0:
        raise ProgramFailed(f"{command[0]} {command[1] if len(command) > 1 else ''} exited with status {status}")


def output(*command: str, given: str = ""):
    """(status, standard output) of a program that only looks, with `given` as its input. Nothing is printed. ProgramFailed."""
    done = _captured(command, given)
    return done.returncode, done.stdout


def answer(*command: str, given: str = ""):
    """Standard output of a program that has to succeed, with `given` as its input. ProgramFailed, with its last words."""
    done = _captured(command, given)
    if done.returncode != 0:
        message = f"{' '.join(command[:2])} exited with status {done.returncode}: {done.stderr.strip()[-300:]}"
        raise ProgramFailed(message, done.stderr)
    return done.stdout


def _captured(command: tuple[str, ...], given: str):
    try:
        return subprocess.run(command, input=given, capture_output=True, text=True, check=False, timeout=60)
    except subprocess.TimeoutExpired as error:
        raise ProgramFailed(f"{command[0]} timed out after {error.timeout} s") from error


def is_running(name: str):
    """Whether a program of this name runs on the instance, in a container or outside."""
    return len(_processes(name)) > 0


def end(name: str, patience: float = 30):
    """Ends all programs of this name, which get so many seconds to do that by themselves."""
    _signal(name, signal.SIGTERM)
    deadline = time.monotonic() + patience
    while time.monotonic() < deadline and is_running(name):
        time.sleep(0.1)
    _signal(name, signal.SIGKILL)


def _signal(name: str, which: signal.Signals):
    for process in _processes(name):
        with suppress(ProcessLookupError):
            os.kill(process, which)


def terminate(name: str, argument: str):
    """Sends SIGTERM to each program of this name that was started with the argument."""
    for process, text in _of_each_process("cmdline"):
        words = text.split("\0")
        if os.path.basename(words[0]) == name and argument in words:
            with suppress(ProcessLookupError):
                os.kill(process, signal.SIGTERM)


def command_lines(name: str):
    """The words that each program of this name was started with."""
    for _, text in _of_each_process("cmdline"):
        words = text.split("\0")
        if os.path.basename(words[0]) == name:
            yield words


def _processes(name: str):
    return [process for process, text in _of_each_process("comm") if text == f"{name}\n"]


def _of_each_process(file: str):
    """Each process ID, with the text of this file of it in /proc."""
    for path in glob.glob(f"/proc/[0-9]*/{file}"):
        try:
            text = read_existing(path)
        except (OSError, ValueError):
            # It has ended meanwhile, or is some other program, whose name or words are no text.
            continue
        yield int(path.split("/")[2]), text


def write_file(path: str, text: str, mode: int = 0o600):
    """
    Writes a file in one move, and sees to it that a power loss does not lose it. The draft's name begins with a dot: the
    kubelet takes every other file beside a manifest for a manifest.
    """
    folder, name = os.path.split(path)
    os.makedirs(folder, exist_ok=True)
    draft = f"{folder}/.{name}.new"
    with open(os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, mode), "w", encoding="utf-8") as file:
        os.fchmod(file.fileno(), mode)
        file.write(text)
        file.flush()
        os.fsync(file.fileno())
    os.rename(draft, path)
    directory = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(directory)
    finally:
        os.close(directory)


def remove_drafts(folder: str):
    """Removes what a power loss has left of `write_file` in a folder, also of earlier versions, whose drafts had no dot."""
    for name in os.listdir(folder) if os.path.isdir(folder) else ():
        if name.endswith(".new"):
            os.remove(f"{folder}/{name}")


def apply_file(path: str, text: str, bring_into_force: Callable[[], None]):
    """
    Writes a file, and does what brings it into force, unless that has been done. Where it fails, or is cut short, the next call does
    it again. ProgramFailed, OSError.
    """
    done = f"{path}.applied"
    if read_file(done) == text and read_file(path) == text:
        return
    write_file(path, text, 0o644)
    bring_into_force()
    write_file(done, text, 0o644)


def remove_file(path: str):
    """Removes a file, if there is one."""
    try:
        os.remove(path)
    except FileNotFoundError:
        pass


def read_existing(path: str):
    """The file's text. OSError when there is no such file."""
    with open(path, encoding="utf-8") as file:
        return file.read()


def read_file(path: str):
    """The file's text; None when there is no such file."""
    try:
        return read_existing(path)
    except FileNotFoundError:
        return None
