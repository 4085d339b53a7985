"""Plays turns of a replica that tends the nodes of pools; writes after each what is there, and what the replica knows."""

import json
import sys
import types
from collections.abc import Callable
from typing import Any

from quorate.agent import autoscaling, pool_nodes
from quorate.program import ProgramFailed

_POOL, _DRAINING = "quorate.dev/pool", "quorate.dev/draining"


class Cluster:
    """Nodes by name, each with its status, its pods, and whose of them may not be evicted."""

    def __init__(self):
        self.nodes: dict[str, Any] = {}
        # What the replica knows, and what it knew when it tried to drain a node last.
        self.tell: Callable[[], Any] = lambda: None
        self.known: Any = None
        self.drains = 0
        # Pods that were evicted, and have no other node yet.
        self.waiting: list[str] = []

    def call(self, method: str, path: str, change: Any = None, **_: str):
        if path.startswith("/api/v1/pods"):
            name = path.split("%3D")[1]
            owners = [{"kind": "ReplicaSet", "uid": "web"}]
            pods = self.nodes[name]["pods"] if name else self.waiting
            return {"items": [{"metadata": {"uid": pod, "ownerReferences": owners}} for pod in pods]}
        if method == "GET":
            label = path.split("labelSelector=")[1].split("&")[0].replace("%2F", "/")
            found = {name: node for name, node in self.nodes.items() if label == _POOL or node.get("draining")}
            return {"rows": [{"cells": [name, node["status"], "<none>"]} for name, node in found.items()]}
        name = path.rsplit("/", 1)[1]
        if method == "DELETE":
            return self.nodes.pop(name)
        assert (method, path) == ("PATCH", f"/api/v1/nodes/{name}")
        node, goes = self.nodes[name], change["metadata"]["labels"][_DRAINING] == "true"
        assert change["spec"]["unschedulable"] is (True if goes else None)
        node["draining"] = goes
        return node

    def kubectl(self, *words: str):
        self.known = self.tell()
        self.drains += 1
        node = self.nodes[words[2]]
        assert words[:2] == ("kubectl", "drain") and node["draining"]
        self.waiting += node["pods"]
        node["pods"] = [pod for pod in node["pods"] if pod in node.get("blocked", [])]
        if node["pods"]:
            said = "".join(f'error when evicting pods/"{pod}" -n "shop": global timeout reached: 45s\n' for pod in node["pods"])
            raise ProgramFailed("kubectl drain ended with status 1", said)
        return ""


def play(turns: list[dict[str, Any]]):
    cluster: Any = Cluster()
    lease: Any = types.SimpleNamespace()
    settings: Any = types.SimpleNamespace(cluster="prod", name="prod-b", zone="europe-west1-b")
    tender, answers = pool_nodes.PoolNodes(settings, lease, "admin.conf"), []
    cluster.tell = lambda: tender.draining
    setattr(pool_nodes, "answer", cluster.kubectl)
    setattr(pool_nodes, "say", lambda _: None)
    for turn in turns:
        cluster.nodes.update(turn.get("nodes", {}))
        lease.hold = lambda _, turn=turn: turn.get("holds", True)
        cluster.waiting = turn.get("waiting", cluster.waiting)
        autoscaling.time = pool_nodes.time = types.SimpleNamespace(monotonic=lambda turn=turn: turn["at"])
        pool_nodes.peers.exists = lambda _, name, letter, turn=turn: f"{name} in {letter}" not in turn.get("gone", [])
        cluster.drains = 0
        tender.forget(cluster, turn["groups"])
        # Somebody may change the file meanwhile.
        tender.tend(cluster, lambda turn=turn: turn.get("afterwards", turn["groups"]) if cluster.drains else turn["groups"], "waiting" in turn)
        left = {name: [*node["pods"], *(["cordoned"] if node.get("draining") else [])] for name, node in cluster.nodes.items()}
        answers.append({"left": left, "reported": tender.draining, "meanwhile": cluster.known})
    return answers


json.dump(play(json.load(sys.stdin)), sys.stdout)
