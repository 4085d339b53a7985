"""What a restored cluster needs from etcd itself, once its first member runs."""

import base64
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from quorate.etcd.client import PORT, Etcd
from quorate.journal import say

_LEASES = b"/registry/masterleases/"
# In seconds, for calls that read the whole database.
_SLOW = 600


class RestoredEtcd(Etcd):
    """Every call may raise OSError, and ValueError for an odd answer."""

    def __init__(self, host: str = "127.0.0.1") -> None:
        super().__init__(f"https://{host}:{PORT}")

    def clear_alarms(self) -> None:
        """Disarms the alarms that the data has kept. They name old members, and block all writes."""
        alarms = self.alarms()
        if alarms:
            say(f"defragmenting, and disarming {', '.join(alarm for _, alarm in alarms)}")
            self._call("maintenance/defragment", {}, _SLOW)
        for member, alarm in alarms:
            self._call("maintenance/alarm", {"action": "DEACTIVATE", "memberID": str(int(member, 16)), "alarm": alarm})

    def forget_api_servers(self) -> None:
        """Deletes the leases of the old API servers, which would keep their addresses in the Service `kubernetes`."""
        start, end = (base64.b64encode(key).decode() for key in (_LEASES, _LEASES[:-1] + b"0"))
        self._call("kv/deleterange", {"key": start, "range_end": end})

    def same_hash(self) -> list[str]:
        """Returns the names of the voters whose HashKV equals this member's at one revision (R17)."""
        own = self._call("maintenance/hashkv", {}, _SLOW)
        same: list[str] = []
        # A member that starts during the comparison is listed without its name.
        for member in (each for each in self.members() if each.name and not each.learner):
            with suppress(OSError):
                other = RestoredEtcd(member.host)._call("maintenance/hashkv", {"revision": own["hash_revision"]}, _SLOW)
                if all(own.get(key) == other.get(key) for key in ("hash", "compact_revision")):
                    same.append(member.name)
        return sorted(same)


@contextmanager
def making_writable() -> Iterator[None]:
    """Clears alarms and old leases in the background: kubeadm starts etcd, and does not return before it can write."""
    done = threading.Event()

    def work() -> None:
        forgotten = False
        while not done.wait(0.5):
            with suppress(OSError, ValueError):
                etcd = RestoredEtcd()
                etcd.clear_alarms()
                if not forgotten:
                    etcd.forget_api_servers()
                    forgotten = True

    threading.Thread(target=work, daemon=True).start()
    try:
        yield
    finally:
        done.set()
