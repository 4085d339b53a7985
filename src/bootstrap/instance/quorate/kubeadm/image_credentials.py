"""The kubelet's plugin by which a node pulls images from Google's registries as its service account."""

import json

from quorate import metadata
from quorate.program import write_file

_FOLDER = "/var/lib/quorate/image-credentials"
KUBELET_FLAGS = {"image-credential-provider-bin-dir": _FOLDER, "image-credential-provider-config": f"{_FOLDER}/config.json"}
_API_VERSION = "credentialprovider.kubelet.k8s.io/v1"
# Nobody else may get the token. A star stands for one part of a name.
_REGISTRIES = ["gcr.io", "*.gcr.io", "*.pkg.dev"]
_PROVIDER = {
    "name": "google",
    "apiVersion": _API_VERSION,
    "matchImages": _REGISTRIES,
    # The metadata server hands a token out until shortly before it ends.
    "defaultCacheDuration": "30s",
    "env": [{"name": "PYTHONPATH", "value": "/var/lib/quorate/program"}],
}


def install(folder: str = _FOLDER):
    """Writes the plugin and its configuration. A kubelet with the flags does not start without them. OSError."""
    write_file(f"{folder}/google", f"#!/usr/bin/python3 -B\nfrom {__name__} import provide\nprovide()\n", 0o700)
    config = {"apiVersion": "kubelet.config.k8s.io/v1", "kind": "CredentialProviderConfig", "providers": [_PROVIDER]}
    write_file(f"{folder}/config.json", json.dumps(config))


def provide():
    """Answers the kubelet, whichever image it asks about. OSError: then it pulls without credentials."""
    auth = dict.fromkeys(_REGISTRIES, {"username": "oauth2accesstoken", "password": metadata.token()})
    print(json.dumps({"apiVersion": _API_VERSION, "kind": "CredentialProviderResponse", "cacheKeyType": "Global", "auth": auth}))
