"""etcd's snapshot files: a bbolt database, followed by its SHA-256."""

import base64
import hashlib
import json
import mmap
import os
import struct
import time
from collections.abc import Iterator

from quorate.etcd.client import Etcd

_HASH_BYTES = 32
_BOLT_MAGIC = 0xED0CDAED
# The size of a page's header, and of each element after it.
_HEADER = 16
_BRANCH = 1
# etcd sends a snapshot as fast as it is read, which delays writes. So it is read slowly, but within two minutes.
_BYTES_PER_SECOND = 5_000_000
_LONGEST_SECONDS = 120


def save(etcd: Etcd, path: str) -> None:
    """Streams a member's snapshot into a file that only root can read. OSError, ValueError."""
    rate, start = max(_BYTES_PER_SECOND, etcd.status().data_bytes / _LONGEST_SECONDS), time.monotonic()
    with open(path, "wb", opener=lambda name, flags: os.open(name, flags, 0o600)) as file, etcd.snapshot() as lines:
        for line in lines:
            message = json.loads(line)
            if "result" not in message:
                raise OSError(f"etcd ended the snapshot: {message}")
            file.write(base64.b64decode(message["result"].get("blob", "")))
            time.sleep(max(0, start + file.tell() / rate - time.monotonic()))


def blocks(path: str, count: int) -> Iterator[bytes]:
    """Yields the first `count` bytes of a file, a MiB at a time."""
    with open(path, "rb") as file:
        while count > 0 and (block := file.read(min(count, 1 << 20))):
            count -= len(block)
            yield block


def check(path: str) -> str:
    """Returns the SHA-256 of the whole file. ValueError if the database does not match the hash at its end."""
    size = max(0, os.path.getsize(path) - _HASH_BYTES)
    digest = hashlib.sha256()
    for block in blocks(path, size):
        digest.update(block)
    with open(path, "rb") as file:
        file.seek(size)
        trailer = file.read()
    if size == 0 or trailer != digest.digest():
        raise ValueError("the snapshot is truncated or damaged")
    digest.update(trailer)
    return digest.hexdigest()


def revision_of(path: str) -> int:
    """Returns the revision at which etcd would start from a snapshot or a stopped member's database. ValueError."""
    with open(path, "rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as data:
        try:
            return _Bolt(data).revision()
        except (struct.error, KeyError, RecursionError) as error:
            raise ValueError("the file is not an etcd database") from error


class _Bolt:
    """Reads a few pages of a bbolt file. etcdutl could tell the revision, but it exists only in etcd's image."""

    def __init__(self, data: mmap.mmap) -> None:
        self._data = data
        magic, _, self._page_size = struct.unpack_from("<3I", data, _HEADER)
        if magic != _BOLT_MAGIC:
            raise KeyError("magic")

    def revision(self) -> int:
        # Of the two meta pages, the one with the later transaction counts.
        metas = [struct.unpack_from("<16xQ24xQ", self._data, at + _HEADER) for at in (0, self._page_size)]
        root, _ = max(metas, key=lambda meta: meta[1])
        buckets = dict(self._entries(root * self._page_size))
        newest, _ = next(self._bucket(buckets[b"key"]), (b"", 0))
        # Compaction may have removed the newest entry, if that was a deletion.
        compactions = [self._data[at : at + 8] for key, at in self._bucket(buckets[b"meta"]) if b"CompactRev" in key]
        return max(1, *(int.from_bytes(each[:8], "big") for each in (newest, *compactions)))

    def _bucket(self, at: int) -> Iterator[tuple[bytes, int]]:
        (root,) = struct.unpack_from("<Q", self._data, at)
        # A small bucket has its only page inline.
        return self._entries(root * self._page_size if root else at + _HEADER)

    def _entries(self, page: int) -> Iterator[tuple[bytes, int]]:
        """Yields each key below a page with the offset of its value, the last key first."""
        flags, count = struct.unpack_from("<8xHH", self._data, page)
        for at in range(page + _HEADER * count, page, -_HEADER):
            if flags & _BRANCH:
                yield from self._entries(struct.unpack_from("<8xQ", self._data, at)[0] * self._page_size)
            else:
                offset, size = struct.unpack_from("<4xII", self._data, at)
                yield self._data[at + offset : at + offset + size], at + offset + size
