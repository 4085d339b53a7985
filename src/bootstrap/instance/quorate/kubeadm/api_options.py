"""
The cluster file's options for this replica's API server (docs/decisions/0073). They are the container's `args`, which come after
kubeadm's `command`. Their files are in a folder that is named by their hash, the mark: so a process shows what it runs with.
"""

import base64
import fcntl
import hashlib
import json
import re
from typing import Any

from quorate.journal import say
from quorate.kubeadm import people, workers
from quorate.kubeadm.configuration import API_SERVER, POLICIES, REPLICA_PATCHES
from quorate.program import command_lines, read_existing, read_file, write_file
from quorate.settings import Settings, read_add_ons
from quorate.tls import PKI

# Bodies of these hold secrets, whatever the other rules ask for.
_NO_BODIES = {
    "level": "Metadata",
    "resources": [{"resources": ["secrets", "serviceaccounts/token"]}, {"group": "authentication.k8s.io", "resources": ["tokenreviews"]}],
}


def follow(settings: Settings):
    """Gives the API server its options: in its manifest, and as a patch for one that kubeadm has yet to write. OSError, ValueError."""
    mark = hashlib.sha256(settings.api_server.encode()).hexdigest()[:16] if settings.api_server else None
    # Boot and agent both come here.
    with open("/run/quorate-api-options.lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        args: list[str] = []
        if mark is not None:
            # Nodes are there from the start: an API server reads the file again only while all its issuers answer.
            admission = read_add_ons().get(workers.ADD_ON)
            nodes = None if admission is None else workers.with_accounts(settings, admission)
            authentication = workers.authentication(read_existing(f"{POLICIES}/authentication.yaml"), nodes)
            args = prepare(json.loads(settings.api_server), authentication, f"{POLICIES}/{mark}")
        patch = {"spec": {"containers": [{"name": "kube-apiserver", "args": args}]}}
        _keep(f"{REPLICA_PATCHES}/kube-apiserver.json", json.dumps(patch))
        manifest = read_file(API_SERVER)
        if manifest and _mark_in(manifest) != mark:
            write_file(API_SERVER, _with_args(manifest, args))
            say("restarting the API server with new options")


def prepare(options: dict[str, Any], authentication: str, folder: str):
    """Writes the files of these options, and answers the arguments. `authentication`: the API server's file without people. OSError."""
    known = json.loads(authentication[authentication.index("\n{") :])
    files = {"authentication-config": {**known, "jwt": people.authenticators(options.get("issuers", []), known.get("jwt", []))}}
    if "auditRules" in options:
        rules = [_NO_BODIES, *options["auditRules"]]
        files["audit-policy-file"] = {"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "omitStages": ["RequestReceived"], "rules": rules}
    if "auditWebhook" in options:
        files["audit-webhook-config-file"] = _kubeconfig(options["auditWebhook"])
    for name, content in files.items():
        _keep(f"{folder}/{name}.json", json.dumps(content, indent=2, ensure_ascii=False))
    arguments = {**options.get("extraArgs", {}), **{name: f"{folder}/{name}.json" for name in files}}
    return [f"--{name}={value}" for name, value in arguments.items()]


def in_use(settings: Settings):
    """The mark of the options that the API server runs with; None without any."""
    marks = {_mark_in(" ".join(words)) for words in command_lines("kube-apiserver") if f"--advertise-address={settings.ip}" in words}
    return "several" if len(marks) > 1 else next(iter(marks), None)


def _kubeconfig(webhook: dict[str, str]):
    """The webhook can know API servers by a certificate that they have anyway, so that no secret has to travel."""
    ca = base64.b64encode(webhook.get("certificateAuthority", "").encode()).decode()
    client = f"{PKI}/apiserver-kubelet-client"
    return {
        "clusters": [{"name": "audit", "cluster": {"server": webhook["url"], "certificate-authority-data": ca}}],
        "users": [{"name": "audit", "user": {"client-certificate": f"{client}.crt", "client-key": f"{client}.key"}}],
        "contexts": [{"name": "audit", "context": {"cluster": "audit", "user": "audit"}}],
        "current-context": "audit",
    }


def _with_args(manifest: str, args: list[str]):
    start = f"  - args: {json.dumps(args)}\n    command:" if args else "  - command:"
    changed, count = re.subn(r"(?ms)^  - (?:args:.*?^    )?command:$", lambda _: start, manifest)
    if count != 1:
        raise ValueError("the API server's manifest has an unexpected format")
    return changed


def _mark_in(text: str):
    found = re.search(rf"--authentication-config={POLICIES}/(\w+)/", text)
    return None if found is None else found[1]


def _keep(path: str, text: str):
    if read_file(path) != text:
        write_file(path, text)
