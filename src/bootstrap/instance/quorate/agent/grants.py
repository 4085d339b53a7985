"""Add-ons that call Google's APIs are off until an administrator has let them (src/addons/google-access.ts)."""

import json
import time
from typing import Any

from quorate import google_api, metadata, tls
from quorate.agent.add_ons import Manifest
from quorate.journal import say

_ANNOTATION = "quorate.dev/grant"
_SYSTEM = "/api/v1/namespaces/kube-system"
_SCOPE = "https://www.googleapis.com/auth/cloud-platform"
# In seconds.
_ASK_EVERY = 30


class Grants:
    def __init__(self):
        # What Google's libraries read, of each grant that is known to be given.
        self._given: dict[str, dict[str, Any]] = {}
        # Why the others are not, and when that was asked.
        self._refused: dict[str, tuple[str, float]] = {}

    def allowed(self, api: tls.Client, text: str):
        """
        The add-ons of a JSON text as they can be applied, and the names of those that have their grants. These get credentials. Of
        one that waits for its grant, only the service account is left. OSError, ValueError.
        """
        add_ons: dict[str, list[Manifest]] = json.loads(text or "{}")
        accounts = {name: each for name, manifests in add_ons.items() for each in manifests if _grant_of(each)}
        self._given = {name: each for name, each in self._given.items() if name in accounts}
        for name, account in accounts.items():
            if name not in self._given:
                self._ask(api, name, json.loads(_grant_of(account)))
            add_ons[name] = [_config_map(name, self._given[name]), *add_ons[name]] if name in self._given else [account]
        return json.dumps(add_ons), sorted(self._given)

    def _ask(self, api: tls.Client, name: str, grant: dict[str, str]):
        credentials = _credentials(grant)
        # What is on stays on, whatever Google answers today.
        if _is_on(api, name) or self._is_accepted(api, name, grant["audience"], credentials):
            self._given[name] = credentials

    def _is_accepted(self, api: tls.Client, name: str, audience: str, credentials: dict[str, Any]):
        now = time.monotonic()
        reason, asked = self._refused.get(name, ("", now - _ASK_EVERY))
        if now - asked < _ASK_EVERY:
            return False
        try:
            _log_in(api, name, audience, credentials)
            return True
        except (OSError, KeyError, ValueError) as error:
            if str(error) != reason:
                say(f"the add-on {name} is off until Google accepts it: {error}")
            self._refused[name] = (str(error), now)
            return False


def _grant_of(manifest: Manifest) -> str:
    return manifest["metadata"].get("annotations", {}).get(_ANNOTATION, "")


def _is_on(api: tls.Client, name: str):
    try:
        api.call("GET", f"{_SYSTEM}/configmaps/{name}-credentials")
        return True
    except tls.Refused as error:
        if error.status != 404:
            raise
        return False


def _log_in(api: tls.Client, name: str, audience: str, credentials: dict[str, Any]):
    """Does what the add-on will do, and forgets the tokens."""
    request = {"spec": {"audiences": [audience], "expirationSeconds": 600}}
    exchange = {
        "grantType": "urn:ietf:params:oauth:grant-type:token-exchange",
        "requestedTokenType": "urn:ietf:params:oauth:token-type:access_token",
        "scope": _SCOPE,
        "audience": credentials["audience"],
        "subjectTokenType": credentials["subject_token_type"],
        "subjectToken": api.call("POST", f"{_SYSTEM}/serviceaccounts/{name}/token", request)["status"]["token"],
    }
    token = google_api.call_with(None, "POST", credentials["token_url"], exchange)["access_token"]
    google_api.call_with(token, "POST", credentials["service_account_impersonation_url"], {"scope": [_SCOPE]})


def _credentials(grant: dict[str, str]):
    """Where to find a token, and where to exchange it. Nothing of this is secret."""
    pools = f"projects/{metadata.read('project/numeric-project-id')}/locations/global/workloadIdentityPools"
    account = f"projects/-/serviceAccounts/{grant['account']}"
    return {
        "type": "external_account",
        "audience": f"//iam.googleapis.com/{pools}/{grant['pool']}/providers/{grant['provider']}",
        "subject_token_type": "urn:ietf:params:oauth:token-type:jwt",
        "token_url": "https://sts.googleapis.com/v1/token",
        "service_account_impersonation_url": f"https://iamcredentials.googleapis.com/v1/{account}:generateAccessToken",
        "credential_source": {"file": grant["token"]},
    }


def _config_map(name: str, credentials: dict[str, Any]):
    place = {"name": f"{name}-credentials", "namespace": "kube-system"}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": place, "data": {"credentials.json": json.dumps(credentials)}}
