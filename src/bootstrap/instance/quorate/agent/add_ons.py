"""Keeps add-ons in the cluster as the replica's metadata has them."""

import hashlib
import json
import os
import time
from collections.abc import Iterable
from typing import Any

from quorate import tls
from quorate.agent import listing
from quorate.agent.lease import Lease
from quorate.journal import say
from quorate.program import ProgramFailed, answer

# What is there of each add-on, and what it was made from: any replica can go on from it.
_RECORDS = "/api/v1/namespaces/kube-system/configmaps"
_NAME = "quorate-addons"
# In seconds. How often a replica looks while all is well, and what somebody has changed or deleted is set back.
_LOOK = 60
_AGAIN = 240
# Where the kubelet is a stand-in, which runs static pods only.
WITHOUT_PODS = "QUORATE_WITHOUT_PODS" in os.environ

Manifest = dict[str, Any]


class AddOns:
    def __init__(self, lease: Lease, kubeconfig: str):
        self._lease = lease
        self._kubeconfig = kubeconfig
        self._due = {}
        # The text of which all was there, and until when that is believed.
        self._settled: tuple[str | None, float] = (None, 0)

    def keep(self, api: tls.Client, text: str):
        """
        Applies the manifests, by add-on, that the JSON `text` has, and deletes what is no longer among them; where another replica
        does that, only looks. Answers the names of those that are there as the text has them, and ready. OSError, ValueError,
        ProgramFailed.
        """
        wanted = json.loads(text or "{}")
        settled, until = self._settled
        if text == settled and time.monotonic() < until:
            return list(wanted)
        there = self._look(api, wanted)
        self._settled = (text if len(there) == len(wanted) else None, time.monotonic() + _LOOK)
        return there

    def _look(self, api: tls.Client, wanted: dict[str, list[Manifest]]):
        record = read_record(api)
        if not wanted and not record:
            return []
        if self._lease.hold(api):
            record = self._apply(api, wanted, record)
        return [name for name, manifests in wanted.items() if self._is_ready(api, record.get(name), manifests)]

    def _apply(self, api: tls.Client, wanted: dict[str, list[Manifest]], record: dict[str, Any]):
        now = time.monotonic()
        for name, manifests in wanted.items():
            known = record.get(name, {})
            if known.get("digest") == _digest(manifests) and now < self._due.get(name, 0):
                continue
            objects = [_reference(each) for each in manifests]
            left = [each for each in known.get("objects", []) if each not in objects]
            if known.get("digest") != _digest(manifests):
                # Before they exist: whoever goes on from here knows all that there may be.
                record = write_record(api, {**record, name: {"digest": None, "objects": [*objects, *left]}})
                say(f"applying the add-on {name}")
            try:
                self._change(api, manifests, "apply", "--server-side", "--force-conflicts", "--field-manager=quorate")
            except ProgramFailed as error:
                # It must not hold up the others.
                say(f"the add-on {name} cannot be applied: {error}")
                record = write_record(api, {**record, name: {**record[name], "digest": None}})
                continue
            self._delete(api, left)
            record = write_record(api, {**record, name: {"digest": _digest(manifests), "objects": objects}})
            self._due[name] = now + _AGAIN
        for name in [name for name in record if name not in wanted]:
            say(f"deleting the add-on {name}")
            self._delete(api, record[name]["objects"])
            record = write_record(api, {other: each for other, each in record.items() if other != name})
        return record

    def _is_ready(self, api: tls.Client, known: dict[str, Any] | None, manifests: list[Manifest]):
        """Whether the cluster has an add-on as these manifests are, and all that it runs is up to date. ProgramFailed."""
        if known is None or known["digest"] != _digest(manifests):
            return False
        workloads = [each for each in manifests if "template" in each.get("spec", {}) and not WITHOUT_PODS]
        found = json.loads(self._kubectl(workloads, "get", "--output=json")) if workloads else {"items": []}
        running = found.get("items", [found])
        # Some may have no Node to run on, but not all.
        if running and all(each.get("status", {}).get("desiredNumberScheduled") == 0 for each in running):
            return False
        # A cluster may have many Nodes: they are asked for only where some pods are missing.
        return all(_runs(each, 0) for each in running) or all(_runs(each, _silent_nodes(api)) for each in running)

    def _delete(self, api: tls.Client, objects: Iterable[Manifest]):
        # CRDs stay, because deleting one deletes the users' objects of its kind.
        left = [each for each in objects if each["kind"] != "CustomResourceDefinition"][::-1]
        if left:
            self._change(api, left, "delete", "--ignore-not-found", "--wait=false")

    def _change(self, api: tls.Client, manifests: list[Manifest], *words: str):
        """Each call takes less long than the Lease lasts."""
        if not self._lease.hold(api):
            raise OSError("another replica holds the add-ons' Lease")
        self._kubectl(manifests, *words)

    def _kubectl(self, manifests: list[Manifest], *words: str):
        given = json.dumps({"apiVersion": "v1", "kind": "List", "items": manifests})
        options = (f"--kubeconfig={self._kubeconfig}", "--request-timeout=20s", "--filename=-")
        return answer("kubectl", *words, *options, given=given)


def _silent_nodes(api: tls.Client):
    """How many Nodes have a kubelet that does not report. One whose pods have no network yet does."""
    conditions = (each for node in listing.objects(api, listing.NODES) for each in node.get("status", {}).get("conditions", []))
    return sum(each["type"] == "Ready" and each["status"] == "Unknown" for each in conditions)


def _runs(workload: Manifest, down: int):
    """Whether all pods of a DaemonSet or a Deployment are of its newest version, and ready; but for those on Nodes that are down."""
    status = workload.get("status", {})
    if status.get("observedGeneration") != workload["metadata"]["generation"]:
        return False
    if workload["kind"] == "DaemonSet":
        desired = status.get("desiredNumberScheduled", 0)
        count = max(min(1, desired), desired - down)
        return count <= min(status.get("updatedNumberScheduled", 0), status.get("numberReady", 0))
    count = workload["spec"]["replicas"]
    return count == status.get("updatedReplicas", 0) == status.get("readyReplicas", 0) == status.get("replicas", 0)


def read_record(api: tls.Client, of: str = _NAME) -> dict[str, Any]:
    return {name: json.loads(text) for name, text in read_config_map(api, of).items()}


def read_config_map(api: tls.Client, name: str) -> dict[str, str]:
    """Returns the data of a ConfigMap in kube-system; empty if it does not exist. OSError, ValueError."""
    try:
        return api.call("GET", f"{_RECORDS}/{name}").get("data") or {}
    except tls.Refused as error:
        if error.status != 404:
            raise
        return {}


def write_record(api: tls.Client, record: dict[str, Any], of: str = _NAME):
    data = {name: json.dumps(each) for name, each in record.items()}
    config_map = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": of}, "data": data}
    try:
        api.call("PUT", f"{_RECORDS}/{of}", config_map)
    except tls.Refused as error:
        if error.status != 404:
            raise
        api.call("POST", _RECORDS, config_map)
    return record


def _digest(manifests: list[Manifest]):
    return hashlib.sha256(json.dumps(manifests, sort_keys=True).encode()).hexdigest()


def _reference(manifest: Manifest):
    """What names an object, and is a manifest that it can be deleted by."""
    metadata = {key: value for key, value in manifest["metadata"].items() if key in ("name", "namespace")}
    return {"apiVersion": manifest["apiVersion"], "kind": manifest["kind"], "metadata": metadata}
