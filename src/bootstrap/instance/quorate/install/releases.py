"""The versions, sources and checksums of what instances download. `quorate mirrors` reads the same file."""

import json
import os
from pathlib import Path

_TABLE = json.loads(Path(__file__).with_name("releases.json").read_text(encoding="utf-8"))
ARCH = "arm64" if os.uname().machine == "aarch64" else "amd64"


def version_of(program: str) -> str:
    """Returns the pinned version of a program that is not part of Kubernetes."""
    return _TABLE["programs"][program]["version"]


def path_of(program: str, version: str | None = None) -> str:
    """Returns the URL of a program's release for this machine, without `https://`. A mirror has it under this path."""
    return _TABLE["programs"][program]["path"].format(version=version or version_of(program), arch=ARCH)


def checksum_of(path: str) -> str | None:
    """Returns the pinned SHA-256 of a file in hexadecimal digits, if there is one."""
    return _TABLE["sha256"].get(path)


def apt_sources(image: str, mirror: str) -> str:
    """Returns a sources.list with an image family's repositories on a mirror."""
    family = _TABLE["apt"][image]
    return "".join(
        f"deb [signed-by={family['keyring']}] {mirror}/{path} {suite} main\n"
        for path, suites in family["repositories"].items()
        for suite in suites
    )
