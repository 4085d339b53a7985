"""Deletes the Services that have load balancers, before the cluster is deleted (src/addons/no-balancers)."""

from quorate import tls
from quorate.journal import say

ADD_ON = "no-balancers"
# The controller takes its finalizers off when all is gone at Google. Those of others are not waited for.
_FINALIZERS = ("service.kubernetes.io/load-balancer-cleanup", "gke.networking.io/")
_TRIAL = {"metadata": {"generateName": "quorate-"}, "spec": {"type": "LoadBalancer", "ports": [{"port": 1}]}}


def delete_all(api: tls.Client):
    """Answers some of the Services that may still have a load balancer; None as long as new ones can be made. OSError."""
    if not _refuses_new(api):
        return None
    left: list[str] = []
    for service in api.call("GET", "/api/v1/services", timeout=30)["items"]:
        metadata = service["metadata"]
        namespace, name = metadata["namespace"], metadata["name"]
        is_due = service["spec"]["type"] == "LoadBalancer" and "deletionTimestamp" not in metadata
        if is_due:
            try:
                api.call("DELETE", f"/api/v1/namespaces/{namespace}/services/{name}")
                say(f"deleted the Service {namespace}/{name}")
            except OSError as error:
                # A webhook that protects one must not keep the others.
                say(f"the Service {namespace}/{name} was not deleted: {error}")
        if is_due or any(each.startswith(_FINALIZERS) for each in metadata.get("finalizers", [])):
            left.append(f"{namespace}/{name}")
    return left[:5]


def _refuses_new(api: tls.Client):
    """A policy takes effect some time after it is stored."""
    try:
        api.call("POST", "/api/v1/namespaces/kube-system/services?dryRun=All", _TRIAL)
        return False
    except tls.Refused as error:
        if f"quorate-{ADD_ON}" not in error.text:
            raise
        return True
