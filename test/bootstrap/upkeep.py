"""Does one thing as a member's agent, and prints the result with the member's report."""

import json
import sys

from quorate.agent import status
from quorate.etcd.client import member_at
from quorate.etcd.upkeep import Defragmentation, disarm
from quorate.tls import Refused

# The agent logs to standard output.
answer, sys.stdout = sys.stdout, sys.stderr
given = json.load(sys.stdin)
etcd = member_at(given["host"])
defragmentation = Defragmentation()
refused = False
try:
    for key in given.get("write", ()):
        etcd.put(key, "x" * 500_000)
except Refused as refusal:
    refused = "database space exceeded" in refusal.text
for wanted in given.get("rounds", ()):
    defragmentation.follow(etcd, wanted)
if given.get("disarm"):
    disarm(etcd)
view = status.look(etcd)
seen = {"role": view["role"], "bytes": view["data_bytes"], "quota": view["quota_bytes"], "alarms": len(etcd.alarms())}
json.dump({**seen, **defragmentation.report, "refused": refused}, answer)
