"""
Two replicas behind a real HAProxy, in two network namespaces that end with this program. One replica's agent is the product's
own; of its API server there is only what HAProxy and clients see. Reads HAProxy's configuration, writes what clients noticed while
that replica was closed and opened again.
"""

import http.server
import json
import os
import ssl
import subprocess
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace
from typing import Any
from urllib.request import urlopen

from quorate.endpoint.traffic import Traffic
from place import ip, new_network
from until import until

REPLICA, OTHER, BALANCER, PORT, METADATA_PORT = "10.132.0.2", "10.132.0.3", "10.0.9.10", 6443, 8080
settings: Any = SimpleNamespace(
    ip=REPLICA,
    endpoint_kind="unmanaged",
    # Not a name: that would be written into the hosts of this machine.
    endpoint=BALANCER,
    port=PORT,
    internal_endpoint="", pod_cidr="10.244.0.0/16",
    allowed=(f"{BALANCER}/32",),
    extra_sans=(),
)


class Metadata(http.server.BaseHTTPRequestHandler):
    closed = False

    def do_GET(self):
        self.send_response(200 if self.closed else 404)
        self.end_headers()
        self.wfile.write(b"true" if self.closed else b"")

    def log_message(self, format: str, *args: Any):
        pass


class Api(http.server.BaseHTTPRequestHandler):
    """Says who it is; a watch gets events without end."""

    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        try:
            self.wfile.write(self.request.getsockname()[0].encode())
            while self.path == "/watch":
                self.wfile.flush()
                time.sleep(0.05)
                self.wfile.write(b".")
        except OSError:
            pass

    def log_message(self, format: str, *args: Any):
        pass


class Server(http.server.ThreadingHTTPServer):
    # As many as an API server lets wait.
    request_queue_size = 128


def serve(address: str, certificate: str):
    server = Server((address, PORT), Api)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate)
    # Whoever is slow to greet keeps nobody else waiting.
    server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    threading.Thread(target=server.serve_forever, daemon=True).start()


def get(path: str = "/"):
    """A client's request through HAProxy, on a connection of its own."""
    context = ssl._create_unverified_context()  # pylint: disable=protected-access
    return urlopen(f"https://{BALANCER}:{PORT}{path}", timeout=5, context=context)


class Clients:
    """One that asks again and again, and who answered it."""

    def __init__(self):
        self.answers: list[str] = []
        self.failures: list[str] = []
        self.going = True
        self._thread = threading.Thread(target=self._run, daemon=True)

    def start(self):
        self._thread.start()

    def stop(self):
        """Lets the last request end: it would fail without HAProxy."""
        self.going = False
        if self._thread.is_alive():
            self._thread.join()

    def _run(self):
        while self.going:
            try:
                with get() as answer:
                    self.answers.append(answer.read().decode())
            except OSError as error:
                self.failures.append(repr(error))
            time.sleep(0.01)

    def reach(self, who: str):
        """Whether one of the next requests is answered by this one."""
        seen = len(self.answers)
        return until(lambda: who in self.answers[seen:])


def main(configuration: str):
    folder = tempfile.mkdtemp(prefix="quorate-unmanaged-")
    certificate = f"{folder}/server.pem"
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "1"]
        + ["-subj", "/CN=api", "-keyout", certificate, "-out", f"{folder}/certificate"],
        check=True,
        capture_output=True,
    )
    with open(certificate, "a", encoding="utf-8") as file, open(f"{folder}/certificate", encoding="utf-8") as issued:
        file.write(issued.read())
    with open(f"{folder}/haproxy.cfg", "w", encoding="utf-8") as file:
        file.write(configuration)

    new_network()
    outside = ThreadPoolExecutor(4, initializer=lambda: None)
    first = ThreadPoolExecutor(1, initializer=new_network)
    there = first.submit(threading.get_native_id).result()
    ip("link set lo up")
    ip(f"link add eth0 type veth peer name eth0 netns {there}")
    ip(f"address add {REPLICA}/32 dev eth0")
    ip("link set eth0 up")
    ip(f"route add {BALANCER} dev eth0")
    for words in (
        "link set lo up",
        f"address add {BALANCER}/32 dev eth0",
        f"address add {OTHER}/32 dev lo",
        "link set eth0 up",
        f"route add {REPLICA} dev eth0 src {BALANCER}",
    ):
        first.submit(ip, words).result()
    outside.shutdown()
    metadata = http.server.ThreadingHTTPServer(("127.0.0.1", METADATA_PORT), Metadata)
    threading.Thread(target=metadata.serve_forever, daemon=True).start()
    serve(REPLICA, certificate)
    first.submit(serve, OTHER, certificate).result()
    haproxy = first.submit(subprocess.Popen, ["haproxy", "-db", "-f", f"{folder}/haproxy.cfg"]).result()
    clients = Clients()
    try:
        return play(first, clients)
    finally:
        clients.stop()
        haproxy.kill()
        haproxy.wait()


def play(first: ThreadPoolExecutor, clients: Clients):
    # A thread that another one starts is in that one's network.
    assert until(lambda: first.submit(answers).result()), "HAProxy never answers"
    first.submit(clients.start).result()
    assert clients.reach(REPLICA) and clients.reach(OTHER), "HAProxy does not use both"
    traffic = Traffic(settings)
    reached = until(lambda: traffic.look()[1])
    watches = [first.submit(get, "/watch").result() for _ in range(4)]
    here = [watch for watch in watches if watch.read(len(REPLICA)).decode() == REPLICA]
    clients.failures.clear()

    Metadata.closed = True
    drained = until(lambda: traffic.look()[0])
    ended = [ends(watch) for watch in here]
    seen = len(clients.answers)
    until(lambda: len(clients.answers) > seen + 20)
    while_closed = sorted(set(clients.answers[seen:]))
    with get() as answer:
        own = answer.read().decode()

    Metadata.closed = False
    traffic.look()
    again = clients.reach(REPLICA)
    return {
        "reached": reached,
        "drained": drained,
        "watches here": len(here) > 0 and all(ended),
        "answers while closed": while_closed,
        "answers the replica itself": own,
        "reached again": again,
        "failures": clients.failures,
    }


def answers():
    try:
        with get() as answer:
            return answer.status == 200
    except OSError:
        return False


def ends(watch: Any):
    """Whether a client hears that its watch is over, instead of waiting for ever."""
    try:
        while watch.read(1024):
            pass
    except (OSError, ValueError):
        pass
    return True


given = json.load(sys.stdin)
# stdout is this program's answer; what the agent says is not.
sys.stdout, out = sys.stderr, sys.stdout
json.dump(main(given), out)
out.flush()
os._exit(0)
