"""etcd's snapshot files: a bbolt database, followed by its SHA-256."""

import hashlib
import mmap
import os
import struct
import time
from collections.abc import Iterable, Iterator
from typing import BinaryIO

from quorate.etcd.client import Etcd

_HASH_BYTES = 32
_BOLT_MAGIC = 0xED0CDAED
# The size of a page's header, and of each element after it.
_HEADER = 16
_BRANCH = 1
_BLOCK = 1 << 18


def save(etcd: Etcd, path: str, rate: float) -> tuple[str, bytes]:
    """Streams a snapshot into a file that only root can read. Returns its SHA-256 and MD5. OSError, ValueError."""
    md5 = hashlib.md5(usedforsecurity=False)

    def written(file: BinaryIO) -> Iterator[bytes]:
        for count, chunk in enumerate(paced(etcd.snapshot(), rate)):
            file.write(chunk)
            md5.update(chunk)
            # Starts to write the file out. The kernel would wait, and then keep the disk busy for seconds.
            if count % 32 == 0:
                os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
            yield chunk

    with open(path, "wb", opener=lambda name, flags: os.open(name, flags, 0o600)) as file:
        return _checked(written(file)), md5.digest()


def rate_for(size: int, every: int) -> float:
    """Returns bytes a second. Full speed delays etcd's writes, so a large snapshot gets half of the interval."""
    return max(5_000_000, size / (min(every, 900) / 2))


def paced(chunks: Iterable[bytes], rate: float) -> Iterator[bytes]:
    """Yields the chunks at this many bytes a second."""
    due = time.monotonic()
    for chunk in chunks:
        yield chunk
        # Lost time is not made up for: that would be a burst when the machine is busy already.
        due = max(due + len(chunk) / rate, time.monotonic() - 0.01)
        time.sleep(max(0, due - time.monotonic()))


def blocks(path: str) -> Iterator[bytes]:
    """Yields a file's content."""
    with open(path, "rb") as file:
        while block := file.read(_BLOCK):
            yield block


def check(path: str) -> str:
    """Returns the SHA-256 of the whole file. ValueError if the database does not match the hash at its end."""
    return _checked(blocks(path))


def _checked(chunks: Iterable[bytes]) -> str:
    digest, trailer = hashlib.sha256(), b""
    for chunk in chunks:
        data = trailer + chunk
        digest.update(data[:-_HASH_BYTES])
        trailer = data[-_HASH_BYTES:]
    if trailer != digest.digest():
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
