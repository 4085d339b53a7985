"""Plays turns of one member's backup duty; writes its report after each."""

import json
import sys
from contextlib import suppress
from types import SimpleNamespace
from typing import Any

from quorate.backup import duty
from quorate.etcd.client import member_at

given = json.load(sys.stdin)
# Long enough that a busy machine changes nothing: a slow backup writes to etcd, which raises the revision.
vars(duty).update(PERIOD=given.get("period", 3600), _STAND_IN_AFTER=0 if given.get("standsIn") else 3600)
settings: Any = SimpleNamespace(project="acme-prod", cluster="life", name=given["name"], kubernetes_version="1.36.3")
settings.kubelet_version = ""
backups, reports = duty.Backups(settings, given["host"]), []
for _ in range(given.get("turns", 1)):
    with suppress(OSError):
        backups.run(member_at(given["host"]))
    reports.append(backups.report()["backup"])
json.dump(reports, sys.stdout)
