"""etcd through its JSON gateway, with kubeadm's certificates."""

import base64
import os
import ssl
import urllib.parse
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from quorate.etcd import grpc
from quorate.tls import PKI, Client

PORT = 2379
PEER_PORT = 2380
CERTIFICATES = os.environ.get("QUORATE_ETCD_CERTIFICATES", f"{PKI}/etcd")
# The field of a SnapshotResponse that has the data.
_BLOB = 3


@dataclass(frozen=True)
class Member:
    # 16 hexadecimal digits.
    id: str
    # Empty until it has started for the first time.
    name: str
    learner: bool
    host: str
    # Where clients reach it; empty until it has started for the first time.
    client_url: str = ""


@dataclass(frozen=True)
class Status:
    id: str
    # 16 zeros without a leader.
    leader: str
    learner: bool
    errors: tuple[str, ...]
    # What its database takes on the disk.
    data_bytes: int
    # The ID of its cluster, and its version of etcd.
    cluster: str = ""
    version: str = ""
    # What the database would take after a defragmentation, and what it may take.
    used_bytes: int = 0
    quota_bytes: int = 0
    revision: int = 0


class Etcd:
    """One member's view of its cluster. Every call may raise OSError, and ValueError for an odd answer."""

    def __init__(self, url: str, certificate: str = f"{CERTIFICATES}/healthcheck-client"):
        self._url, self._certificate = url, certificate
        self._client = Client(url, f"{CERTIFICATES}/ca.crt", f"{certificate}.crt", f"{certificate}.key")

    def members(self, linearizable: bool = True, timeout: float = 5):
        """All members; as this member alone knows them where it need not be linearizable."""
        answer = self._call("cluster/member/list", {"linearizable": linearizable}, timeout)
        return tuple(_member(entry) for entry in answer.get("members", []))

    def status(self, timeout: float = 2):
        answer = self._call("maintenance/status", {}, timeout)
        return Status(
            id=_hex(answer["header"]["member_id"]),
            leader=_hex(answer.get("leader", "0")),
            learner=answer.get("isLearner", False),
            errors=tuple(answer.get("errors", [])),
            data_bytes=int(answer.get("dbSize", "0")),
            cluster=_hex(answer["header"]["cluster_id"]),
            version=answer.get("version", ""),
            used_bytes=int(answer.get("dbSizeInUse", "0")),
            quota_bytes=int(answer.get("dbSizeQuota", "0")),
            revision=int(answer["header"].get("revision", "0")),
        )

    def snapshot(self) -> Iterator[bytes]:
        """Yields a snapshot in chunks. A failure may only end them early, so check the hash at its end."""
        context = ssl.create_default_context(cafile=f"{CERTIFICATES}/ca.crt")
        context.load_cert_chain(f"{self._certificate}.crt", f"{self._certificate}.key")
        url = urllib.parse.urlparse(self._url)
        for message in grpc.stream(url.hostname or "", url.port or PORT, context, "/etcdserverpb.Maintenance/Snapshot"):
            yield grpc.field(message, _BLOB)

    def alarms(self):
        """(member ID, alarm) of each alarm that is raised."""
        answer = self._call("maintenance/alarm", {"action": "GET"})
        return tuple((_hex(each["memberID"]), each.get("alarm", "NONE")) for each in answer.get("alarms", []))

    def disarm(self, member_id: str, alarm: str) -> None:
        self._call("maintenance/alarm", {"action": "DEACTIVATE", "memberID": str(int(member_id, 16)), "alarm": alarm})

    def compact(self, revision: int, timeout: float) -> None:
        self._call("kv/compaction", {"revision": str(revision), "physical": True}, timeout)

    def defragment(self, timeout: float) -> None:
        self._call("maintenance/defragment", {}, timeout)

    def add_learner(self, host: str):
        """Adds a member that has no vote yet, at an instance's address."""
        self._call("cluster/member/add", {"peerURLs": [peer_url(host)], "isLearner": True}, timeout=15)

    def promote(self, member_id: str):
        """Gives a learner its vote. OSError while it has not caught up."""
        self._call("cluster/member/promote", {"ID": str(int(member_id, 16))}, timeout=15)

    def remove(self, member_id: str):
        self._call("cluster/member/remove", {"ID": str(int(member_id, 16))}, timeout=15)

    def move_leader(self, member_id: str):
        """Hands leadership over; only the leader can."""
        self._call("maintenance/transfer-leadership", {"targetID": str(int(member_id, 16))}, timeout=15)

    def put(self, key: str, value: str, seconds: int | None = None):
        """Writes a value. With `seconds`, it is gone after that time unless it is written again."""
        lease = self._call("lease/grant", {"TTL": str(seconds)})["ID"] if seconds else "0"
        self._call("kv/put", {"key": _base64(key), "value": _base64(value), "lease": lease})

    def values(self, prefix: str):
        """Values by key, of all keys that begin with `prefix`."""
        end = prefix[:-1] + chr(ord(prefix[-1]) + 1)
        answer = self._call("kv/range", {"key": _base64(prefix), "range_end": _base64(end)})
        return {_text(each["key"]): _text(each.get("value", "")) for each in answer.get("kvs", [])}

    def has(self, key: str):
        """Whether there is a value of this key."""
        return self._call("kv/range", {"key": _base64(key), "countOnly": True}).get("count", "0") != "0"

    def _call(self, path: str, body: dict[str, Any], timeout: float = 5):
        answer = self._client.call("POST", f"/v3/{path}", body, timeout)
        if not isinstance(answer, dict):
            raise ValueError(f"etcd answered {answer!r}")
        return answer


def member_at(host: str):
    """The member that listens for clients at `host`."""
    return Etcd(f"https://{host}:{PORT}")


def peer_url(host: str):
    """Where other members reach the one at `host`."""
    return f"https://{host}:{PEER_PORT}"


def _member(entry: dict[str, Any]):
    peer = (entry.get("peerURLs") or [""])[0]
    return Member(
        id=_hex(entry["ID"]),
        name=entry.get("name", ""),
        learner=entry.get("isLearner", False),
        host=urllib.parse.urlparse(peer).hostname or "",
        client_url=next((url for url in entry.get("clientURLs", []) if "127.0.0.1" not in url), ""),
    )


def _hex(number: int | str):
    return format(int(number), "016x")


def _base64(text: str):
    return base64.b64encode(text.encode()).decode()


def _text(encoded: str):
    return base64.b64decode(encoded).decode()
