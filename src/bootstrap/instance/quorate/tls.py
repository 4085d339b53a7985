"""HTTPS with the cluster's own certificates."""

import base64
import functools
import json
import os
import re
import ssl
import tempfile
import urllib.error
import urllib.request

from quorate.program import output, read_file

PKI = "/etc/kubernetes/pki"


class Refused(OSError):
    """The server answered, and not with success."""

    def __init__(self, status: int, text: str):
        super().__init__(f"{status}: {text[:300]}")
        self.status = status
        self.text = text


class Client:
    """Speaks JSON with one server, whose certificate must come from `ca`."""

    def __init__(self, url: str, ca: str | None, certificate: str | None = None, key: str | None = None):
        self._url = url
        context = ssl.create_default_context(cafile=ca) if ca else ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        if not ca:
            context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        if certificate is not None:
            context.load_cert_chain(certificate, key)
        self._open = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context)
        ).open

    def call(
        self,
        method: str,
        path: str,
        body: object | None = None,
        timeout: float = 5,
        content_type: str = "application/json",
        accept: str = "application/json",
    ):
        """The answer, as JSON; as text where it is none. Refused, OSError."""
        with self.open(method, path, body, timeout, {"Content-Type": content_type, "Accept": accept}) as answer:
            text = answer.read().decode()
        try:
            return json.loads(text)
        except ValueError:
            return text

    def open(self, method: str, path: str, body: object | None, timeout: float, headers: dict[str, str] | None = None):
        """Returns the answer as a stream. Refused, OSError."""
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(self._url + path, data, headers or {"Content-Type": "application/json"}, method=method)
        try:
            return self._open(request, timeout=timeout)
        except urllib.error.HTTPError as error:
            raise Refused(error.code, error.read().decode(errors="replace")) from error


def is_ready(host: str, port: int, timeout: float = 3):
    """Whether the API server there says that it is ready. Health checks need no credentials."""
    try:
        return Client(f"https://{host}:{port}", f"{PKI}/ca.crt").call("GET", "/readyz", timeout=timeout) == "ok"
    except (OSError, ValueError):
        return False


def api_client(kubeconfig: str, local_port: int | None = None):
    """A client by a kubeconfig with embedded certificates, as kubeadm writes them. OSError, ValueError."""
    text = read_file(kubeconfig) or ""
    server, credentials = _value_of("server", text), credentials_in(text)
    if server is None or credentials is None:
        raise ValueError(f"{kubeconfig} lacks a server or a certificate")
    # ssl reads keys from files only.
    with tempfile.NamedTemporaryFile(dir="/run", suffix=".pem") as file:
        os.fchmod(file.fileno(), 0o600)
        file.write(credentials.encode())
        file.flush()
        if local_port:
            # The controller manager and the scheduler sign their own certificates, so there is no CA to check.
            return Client(f"https://127.0.0.1:{local_port}", None, file.name)
        return Client(server.strip("\"'"), f"{PKI}/ca.crt", file.name)


def credentials_in(kubeconfig: str):
    """The certificate and the key that a kubeconfig's text holds, as PEM; None where it holds none. ValueError."""
    certificate, key = _value_of("client-certificate-data", kubeconfig), _value_of("client-key-data", kubeconfig)
    if certificate is None or key is None:
        return None
    return "\n".join(base64.b64decode(each).decode() for each in (certificate, key))


def _value_of(key: str, kubeconfig: str):
    found = re.search(rf"(?m)^\s+{key}:\s*(\S+)\s*$", kubeconfig)
    return None if found is None else found[1]


@functools.lru_cache(maxsize=64)
def end_of(certificate: str):
    """When a certificate, as PEM, ends, in seconds since the epoch. ValueError where it is none."""
    status, text = output("openssl", "x509", "-enddate", "-noout", given=certificate)
    if status != 0:
        raise ValueError("not a valid certificate")
    return ssl.cert_time_to_seconds(text.strip().removeprefix("notAfter="))


def expires_within(certificate: str, days: int):
    """Whether a certificate, as PEM, ends within so many days, has ended, or is none."""
    seconds = str(days * 24 * 3600)
    return output("openssl", "x509", "-checkend", seconds, "-noout", given=certificate)[0] != 0
