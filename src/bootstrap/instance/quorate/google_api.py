"""Calls of Google's APIs with the rights of the instance's service account."""

import json
import urllib.error
import urllib.request
from typing import Any

from quorate import metadata


def call(method: str, url: str, body: object | None = None) -> Any:
    """The answer, as JSON. urllib.error.HTTPError, OSError, ValueError."""
    try:
        token = metadata.token()
    except urllib.error.HTTPError as error:
        # Its 404 says nothing of what was asked for.
        raise OSError(f"no access token: {error}") from error
    return call_with(token, method, url, body)


def call_with(token: str | None, method: str, url: str, body: object | None) -> Any:
    """The same with somebody else's access token, or with none."""
    headers = {"Content-Type": "application/json", **({"Authorization": f"Bearer {token}"} if token else {})}
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(url, data, headers, method=method)
    with urllib.request.urlopen(request, timeout=30) as answer:
        return json.loads(answer.read())
