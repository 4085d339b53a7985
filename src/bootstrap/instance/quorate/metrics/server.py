"""Serves the metrics port while the metadata asks for it."""

import re
import socket
import socketserver
import threading
from collections.abc import Callable
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler

from quorate import tls
from quorate.agent.duty import Duty
from quorate.agent.loop import Loop
from quorate.kubeadm.configuration import ADMIN
from quorate.metrics.report import render

PORT = 9979
_Request = socket.socket | tuple[bytes, socket.socket]
# Of the API server's megabytes, the alerts need only these.
_REQUESTS = re.compile(rb'(?m)^apiserver_request_(?:total|sli_duration_seconds_(?:count|bucket(?=.*le="1")))\{.*\n')


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 64

    def __init__(self, address: tuple[str, int], sources: dict[str, Callable[[], bytes]]) -> None:
        class Scrape(BaseHTTPRequestHandler):
            timeout = 5

            def do_GET(self) -> None:
                try:
                    status, body = (200, sources[self.path]()) if self.path in sources else (404, b"")
                except (OSError, ValueError, HTTPException):
                    status, body = 503, b""
                self.send_response_only(status)
                self.send_header("Content-Type", "text/plain; version=0.0.4")
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, format: str, *args: object) -> None:
                """Bad requests must not fill the serial console."""

        # Every pod can connect, and etcd runs on this instance.
        self._slots = threading.Semaphore(32)
        super().__init__(address, Scrape)

    def verify_request(self, request: _Request, client_address: object) -> bool:
        return self._slots.acquire(blocking=False)

    def finish_request(self, request: _Request, client_address: tuple[str, int]) -> None:
        try:
            super().finish_request(request, client_address)
        finally:
            self._slots.release()

    def handle_error(self, request: _Request, client_address: object) -> None:
        """Clients may hang up at any time."""


class Metrics:
    def __init__(self, loop: Loop, api_port: int) -> None:
        self._loop = loop
        self._server: Server | None = None
        self._sources = {
            "/metrics": self._own,
            "/metrics/etcd": _etcd,
            "/metrics/apiserver": lambda: b"".join(_REQUESTS.findall(_component(api_port))),
            "/metrics/controller-manager": lambda: _component(10257),
            "/metrics/scheduler": lambda: _component(10259),
        }

    def duty(self) -> Duty:
        return Duty("metrics port", self._follow)

    def _follow(self) -> None:
        wanted = "quorate-monitoring" in self._loop.attributes
        if wanted and self._server is None:
            self._server = Server(("", PORT), self._sources)
            threading.Thread(target=self._server.serve_forever, daemon=True).start()
        elif self._server and not wanted:
            self._server.shutdown()
            self._server.server_close()
            self._server = None

    def _own(self) -> bytes:
        return render(self._loop.recent_report(), self._loop.attributes).encode()


def _etcd() -> bytes:
    with closing(HTTPConnection("127.0.0.1", 2381, timeout=5)) as connection:
        connection.request("GET", "/metrics")
        return connection.getresponse().read()


def _component(port: int) -> bytes:
    with tls.api_client(ADMIN, port).open("GET", "/metrics", None, 5) as answer:
        return answer.read()
