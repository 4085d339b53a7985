"""Plays turns of a replica's agent in which a drain never ends; writes what else happened meanwhile."""

import json
import sys
import threading
import time
from typing import Any
from unittest.mock import MagicMock, patch

from quorate import metadata, tls
from quorate.agent import loop
from quorate.roles import api_server, serving
from quorate.settings import AnnouncedMembers
from quorate.upgrade import obstacles

reports: list[Any] = []
lines: list[str] = []
clock = MagicMock(**{"monotonic.return_value": 0})
drains = MagicMock(report={"general-b": {"nodes": 100, "pods": []}})
drains.run.side_effect = lambda *_: threading.Event().wait()
pool = MagicMock()
pool.ready.return_value = {"general-b": 99}
kubelets = MagicMock(**{"approve.side_effect": OSError("refused")})
traffic = MagicMock(accepted=True, **{"look.return_value": (False, True)})
settings = MagicMock(extra_sans=())
settings.name = "prod-b"

for module, replaced in {
    loop: {"time": clock, "say": lines.append},
    metadata: {"write_guest_attribute": lambda _, text: reports.append(json.loads(text))},
    # A mocked API server's lists have no last page.
    obstacles: {"listing": MagicMock(**{"objects.return_value": []})},
    tls: {"is_ready": lambda *_: True, "api_client": MagicMock()},
    api_server: {
        "ADMIN": __file__,
        "away": MagicMock(**{"servers_in_use.return_value": []}),
        "own_kubeadm": MagicMock(),
        "renew_certificates": MagicMock(),
    },
    serving: {
        "Traffic": lambda _: traffic,
        "PoolNodes": lambda *_: pool,
        "Drains": lambda *_: drains,
        "KubeletCertificates": lambda _: kubelets,
        "mirrors": MagicMock(FOLLOW_EVERY=60),
        "count_behind": lambda *_: {},
        "Loopback": MagicMock(),
        "Nodes": MagicMock(),
        "Workers": MagicMock(),
        "guard_metadata": MagicMock(),
        "current_settings": lambda: settings,
        "api_options": MagicMock(**{"in_use.return_value": None}),
        "api_certificate": MagicMock(**{"names_served.return_value": []}),
    },
}.items():
    patch.multiple(module, **replaced).start()

agent: Any = api_server.Agent(settings)
agent._announced = AnnouncedMembers(frozenset(), frozenset(), draining=frozenset({"general-b"}))
agent._add_ons = json.dumps({"workers": ""})
for clock.monotonic.return_value in json.load(sys.stdin):
    agent._turn()
    # Waits until the drain is the only duty that still runs.
    for _ in range(3000):
        if threading.active_count() <= 2:
            break
        time.sleep(0.01)
calls = {"drains": drains.run.call_count, "forgets": pool.forget.call_count, "approvals": kubelets.approve.call_count}
json.dump({**calls, "reports": reports, "lines": lines}, sys.stdout)
