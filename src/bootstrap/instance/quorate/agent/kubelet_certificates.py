"""
Approves the certificates by which kubelets prove who they are to API servers and to metrics-server. Kubernetes cannot: it does not
know which address is a node's own. GCE's internal DNS does, and no node can change it. Any replica approves, since all decide alike.
"""

import base64
import functools
import re
from collections.abc import Callable, Iterable
from typing import Any
from urllib.parse import quote

from quorate import peers, tls
from quorate.agent import signing_request
from quorate.journal import say
from quorate.settings import Settings, node_names

_REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
_OF_KUBELETS = "fieldSelector=spec.signerName%3Dkubernetes.io%2Fkubelet-serving"
_FOREIGN = "its SANs do not match its instance"
# In characters. A kubelet's has a tenth of it.
_LONGEST = 8192


class KubeletCertificates:
    def __init__(self, settings: Settings):
        self._settings = settings
        self._said: dict[str, str] = {}

    def approve(self, api: tls.Client):
        """Decides on all that is pending. No request holds up another one. OSError, ValueError."""
        instances = functools.cache(self._instances)
        earlier, self._said = self._said, {}
        for request in _pending(api):
            name = request["metadata"]["name"][:80]
            try:
                self._said[name] = self._decide(api, request, objection(request, self._settings.project, instances))
            except OSError as error:
                # 409 where another replica was faster.
                self._said[name] = f"will be retried: {error!r}"
            if self._said[name] != earlier.get(name):
                say(f"the certificate request {name!r} {self._said[name]}")

    def _decide(self, api: tls.Client, request: dict[str, Any], found: str | None):
        if found is None:
            return _answer(api, request, "Approved", "its SANs match its instance")
        # A node that was made again first asks for the address that its Node had before. Without an answer, it waits 15 minutes.
        if found == _FOREIGN and re.match(node_names(self._settings.cluster), request["spec"]["username"].split(":")[-1]):
            return _answer(api, request, "Denied", found)
        return f"needs manual approval: {found}"

    def _instances(self, name: str):
        own = self._settings
        return (peers.Peer(own.name, own.zone, own.ip),) if name == own.name else peers.find(own, [name])


def objection(request: dict[str, Any], project: str, instances: Callable[[str], Iterable[peers.Peer]]):
    """Why a request is not approved; None where a node asks for names of its own instance. The signer looks at the usages. OSError."""
    spec = request["spec"]
    user = spec.get("username", "")
    # On Ubuntu, a machine that was joined by hand calls itself by its full name.
    node = re.fullmatch(r"system:node:([a-z][-a-z0-9]{0,62})(\.[-a-z0-9.]+)?", user)
    if node is None or "system:nodes" not in spec.get("groups", []):
        return "the requester is not a node"
    try:
        if len(spec["request"]) > _LONGEST or not re.fullmatch(r"[-a-z0-9]+", request["metadata"]["name"]):
            raise ValueError("the CSR is too long or has an invalid name")
        subject, names = signing_request.read(base64.b64decode(spec["request"]).decode())
    except ValueError:
        return "it is not a valid kubelet CSR"
    if sorted(subject) != [f"CN={user}", "O=system:nodes"]:
        return "its subject does not match the requester"
    for each in instances(node[1]):
        if names <= {f"IP:{each.ip}", f"DNS:{each.name}", f"DNS:{each.name}.{each.zone}.c.{project}.internal"}:
            return None
    return _FOREIGN


def _pending(api: tls.Client):
    """Page by page: a node can make many large ones."""
    rest = ""
    while True:
        page = api.call("GET", f"{_REQUESTS}?{_OF_KUBELETS}&limit=50&continue={quote(rest)}", timeout=30)
        yield from (each for each in page["items"] if not each.get("status", {}).get("conditions"))
        if not (rest := page["metadata"].get("continue")):
            return


def _answer(api: tls.Client, request: dict[str, Any], verdict: str, why: str):
    """With the version that was read: the API refuses it where another request has taken the name since."""
    metadata = {key: request["metadata"][key] for key in ("name", "resourceVersion")}
    status = {"conditions": [{"type": verdict, "status": "True", "reason": "Quorate", "message": why}]}
    api.call("PUT", f"{_REQUESTS}/{metadata['name']}/approval", {"metadata": metadata, "status": status})
    return f"of {request['spec']['username'][:100]} is {verdict.lower()}: {why}"
