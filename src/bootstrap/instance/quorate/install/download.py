"""Downloads a release, and hands it out only if it has its checksum."""

import hashlib
import http.client
import io
import os
import re
import shutil
import ssl
import tarfile
import tempfile
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from typing import IO

from quorate.install import releases
from quorate.install.mirrors import Mirrors
from quorate.journal import say

_MOST_BYTES = 1 << 29
_TIMEOUT_SECONDS = 60


@contextmanager
def verified(path: str, mirrors: Mirrors) -> Iterator[IO[bytes]]:
    """Yields `https://PATH`, or its copy on the mirror, as a file without a name, which nothing can run. OSError."""
    url = f"{mirrors.packages}/{path}" if mirrors.packages else f"https://{path}"
    expected, source = _checksum(path, url, mirrors)
    with tempfile.TemporaryFile() as file:
        _fetch(url, mirrors, file, _MOST_BYTES)
        file.seek(0)
        found = hashlib.file_digest(file, "sha256").hexdigest()
        if found != expected:
            raise OSError(
                f"{url} has a wrong checksum and is not used: its SHA-256 is {found}, but {source} has {expected}"
            )
        file.seek(0)
        yield file


def executables(archive: IO[bytes]) -> Iterator[tuple[str, IO[bytes]]]:
    """Yields the name, without folders, and the content of each executable file in a tar archive. OSError."""
    try:
        with tarfile.open(fileobj=archive, mode="r|gz") as tar:
            for member in tar:
                content = tar.extractfile(member) if member.isfile() and member.mode & 0o100 else None
                if content is not None:
                    yield os.path.basename(member.name), content
    except tarfile.TarError as error:
        raise OSError(f"the download is not a tar archive: {error}") from error


def write_program(content: IO[bytes], path: str) -> None:
    """Replaces an executable in one move, also while it runs. OSError."""
    folder, name = os.path.split(path)
    os.makedirs(folder, exist_ok=True)
    draft = f"{folder}/.{name}.new"
    with open(draft, "wb") as file:
        shutil.copyfileobj(content, file)
        os.fchmod(file.fileno(), 0o755)
        file.flush()
        os.fsync(file.fileno())
    os.rename(draft, path)


def _checksum(path: str, url: str, mirrors: Mirrors) -> tuple[str, str]:
    """Returns the SHA-256 that a file must have, and who says so. Only Kubernetes has versions that are not pinned."""
    if path in mirrors.checksums:
        return mirrors.checksums[path].removeprefix("sha256:"), "spec.mirrors.checksums"
    pinned = releases.checksum_of(path)
    if pinned is not None:
        return pinned, "this release of Quorate"
    say(f"no checksum is pinned for {path}: reading {url}.sha256")
    text = io.BytesIO()
    _fetch(f"{url}.sha256", mirrors, text, 1024)
    published = re.match(rb"([0-9a-f]{64})(\s|$)", text.getvalue())
    if published is None:
        raise OSError(f"{url}.sha256 contains no checksum")
    return published[1].decode(), f"{url}.sha256"


def _fetch(url: str, mirrors: Mirrors, file: IO[bytes], most_bytes: int) -> None:
    try:
        with _opener(mirrors).open(url, timeout=_TIMEOUT_SECONDS) as answer:
            while data := answer.read(1 << 20):
                file.write(data)
                if file.tell() > most_bytes:
                    raise OSError(f"it has more than {most_bytes} bytes")
            if answer.length:
                raise OSError("the connection ended early")
    except (OSError, http.client.HTTPException) as error:
        raise OSError(f"{url}: {error}") from error


def _opener(mirrors: Mirrors) -> urllib.request.OpenerDirector:
    """Returns a client that speaks only HTTPS, so that no redirect can lead to a plain connection."""
    context = ssl.create_default_context()
    # Python 3.13 would refuse private CAs that apt and containerd accept.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    if mirrors.packages and mirrors.certificate_authority:
        context.load_verify_locations(cadata=mirrors.certificate_authority)
    opener = urllib.request.OpenerDirector()
    for handler in (
        urllib.request.ProxyHandler(),
        urllib.request.HTTPSHandler(context=context),
        urllib.request.HTTPRedirectHandler(),
        urllib.request.HTTPErrorProcessor(),
        urllib.request.HTTPDefaultErrorHandler(),
        urllib.request.UnknownHandler(),
    ):
        opener.add_handler(handler)
    return opener
