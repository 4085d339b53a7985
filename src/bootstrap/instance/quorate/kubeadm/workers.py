"""
Lets nodes of pools join the cluster. A node proves who it is by the token that Google signs for its instance, so no token of the
cluster's own exists that could be stolen or expire. It knows the API servers by the certificate of the cluster's CA.
"""

import json
import os
from dataclasses import replace
from typing import Any

from quorate import tls
from quorate.kubeadm.configuration import POLICIES
from quorate.program import read_existing, read_file, write_file
from quorate.secret_manager import Secrets
from quorate.settings import Settings, node_names

# What the add-on with the rights of new nodes is called (src/addons/workers).
ADD_ON = "workers"
CA_CERTIFICATE = "cacertificate"
_GROUP = "quorate:workers"
_AUTHENTICATION = f"{POLICIES}/authentication.yaml"


class Workers:
    """One replica's part in it."""

    def __init__(self, settings: Settings):
        self._settings = settings
        self._offered = False

    def follow(self, add_ons: dict[str, list[Any]]):
        """Lets those nodes join that these add-ons name. OSError, ValueError."""
        self._settings = with_accounts(self._settings, add_ons.get(ADD_ON, []))
        self.admit(ADD_ON in add_ons)

    def admit(self, wanted: bool):
        """Lets nodes join from now on, or no longer. OSError, ValueError."""
        text = read_existing(_AUTHENTICATION)
        changed = authentication(text, self._settings if wanted else None)
        if changed != text:
            # API servers reload it by themselves.
            write_file(_AUTHENTICATION, changed)
        # Without pools, the secret goes, too.
        self._offered = self._offered and wanted
        if wanted and not self._offered:
            secrets = Secrets(self._settings.project, self._settings.cluster)
            secrets.offer(CA_CERTIFICATE, read_existing(f"{tls.PKI}/ca.crt"))
            self._offered = True


def with_accounts(settings: Settings, manifests: list[Any]):
    """The settings with the service accounts of pools, as the manifests of the add-on name them. ValueError."""
    notes = [each["metadata"].get("annotations", {}).get("quorate.dev/accounts", "{}") for each in manifests]
    return replace(settings, pool_accounts=tuple(pair for note in notes for pair in json.loads(note).items()))


def audience(settings: Settings):
    """Whom nodes want to convince with their tokens: the API servers of one cluster. A token for another one is of no use there."""
    return f"quorate/{settings.project}/{settings.cluster}"


def authentication(text: str, settings: Settings | None):
    """The API server's file with what nodes of pools may prove themselves by, or without that."""
    comment, _, rest = text.partition("\n{")
    known: dict[str, Any] = json.loads("{" + rest)
    wanted = [] if settings is None else [_google(settings)]
    if known.get("jwt", []) == wanted:
        return text
    return f"{comment}\n{json.dumps({**known, 'jwt': wanted}, indent=2)}\n"


def _google(settings: Settings):
    """
    Of Google's tokens, only those of instances that run as their pool's account, in this project, region and cluster. The name is
    what the token says, so that a node gets a certificate for itself and for no other.
    """
    instance = "claims.google.compute_engine"
    domain = f"{settings.project}.iam.gserviceaccount.com"
    account = f"'{settings.cluster}-workers@{domain}'"
    # The name of a pool has no hyphen.
    own = [f"{instance}.instance_name.startsWith('{settings.cluster}-{pool}-') ? '{name}@{domain}'" for pool, name in settings.pool_accounts]
    if own:
        account = f"({' : '.join([*own, account])})"
    rules = {
        f"claims.email == {account} && claims.email_verified": "not of the account of this cluster's nodes",
        f"{instance}.project_id == '{settings.project}'": "of another project",
        f"{instance}.zone.startsWith('{settings.region}-')": "of another region",
        # Whoever may make other instances with this account must not become a replica.
        f"{instance}.instance_name.matches('{node_names(settings.cluster)}')": "not a node of a pool",
    }
    # Only where Google is played by somebody else.
    ca = read_file(os.environ.get("QUORATE_GOOGLE_CA", "/nowhere"))
    return {
        "issuer": {
            "url": "https://accounts.google.com",
            "audiences": [audience(settings)],
            **({"certificateAuthority": ca} if ca else {}),
        },
        "claimValidationRules": [{"expression": rule, "message": why} for rule, why in rules.items()],
        "claimMappings": {
            "username": {"expression": f"'system:node:' + {instance}.instance_name"},
            "groups": {"expression": f"['{_GROUP}']"},
        },
    }
