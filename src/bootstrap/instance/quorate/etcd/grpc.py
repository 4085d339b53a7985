"""Just enough of HTTP/2 and Protocol Buffers to read one gRPC stream, at the reader's pace.

etcd's JSON gateway reads megabytes ahead and encodes them in bursts, which delays the member's writes.
"""

import socket
import ssl
import struct
from collections.abc import Iterator

_PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
_DATA, _HEADERS, _RESET, _SETTINGS, _PING, _WINDOW_UPDATE = 0, 1, 3, 4, 6, 8
_END_STREAM = _ACK = 1
_END_HEADERS = 4
# A message starts with a flag for compression and its length.
_PREFIX = 5


def stream(host: str, port: int, context: ssl.SSLContext, method: str) -> Iterator[bytes]:
    """Sends an empty request, and yields the response's messages. An error status only ends them early. OSError."""
    context.set_alpn_protocols(["h2"])
    fields = {":method": "POST", ":scheme": "https", ":authority": host, ":path": method}
    fields |= {"content-type": "application/grpc", "te": "trailers"}
    headers = "".join(f"\0{chr(len(name))}{name}{chr(len(value))}{value}" for name, value in fields.items()).encode()
    request = _frame(_HEADERS, _END_HEADERS, 1, headers) + _frame(_DATA, _END_STREAM, 1, bytes(_PREFIX))
    with context.wrap_socket(socket.create_connection((host, port), 60), server_hostname=host) as peer:
        peer.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        peer.sendall(_PREFACE + _frame(_SETTINGS, 0, 0, b"") + request)
        pending = b""
        with peer.makefile("rb") as frames:
            while len(head := frames.read(9)) == 9:
                kind, flags, payload = head[3], head[4], frames.read(int.from_bytes(head[:3], "big"))
                if kind == _RESET or (kind == _HEADERS and flags & _END_STREAM):
                    return
                if kind in (_SETTINGS, _PING) and not flags & _ACK:
                    peer.sendall(_frame(kind, _ACK, 0, payload if kind == _PING else b""))
                pending += payload if kind == _DATA else b""
                while len(pending) >= (size := _PREFIX + int.from_bytes(pending[1:_PREFIX], "big")):
                    yield pending[_PREFIX:size]
                    pending = pending[size:]
                    # The server sends at most 64 KiB beyond what is acknowledged here.
                    peer.sendall(b"".join(_frame(_WINDOW_UPDATE, 0, at, struct.pack(">I", size)) for at in (0, 1)))


def field(message: bytes, number: int) -> bytes:
    """Returns a field of bytes, from a message whose other fields are integers or have a length too."""
    at = 0
    while at < len(message):
        key, at = _varint(message, at)
        value, at = _varint(message, at)
        if key == number << 3 | 2:
            return message[at : at + value]
        at += value if key & 2 else 0
    return b""


def _varint(message: bytes, at: int) -> tuple[int, int]:
    end = next((each for each in range(at, len(message)) if message[each] < 128), len(message)) + 1
    return sum((byte & 127) << 7 * place for place, byte in enumerate(message[at:end])), end


def _frame(kind: int, flags: int, stream_id: int, payload: bytes) -> bytes:
    return len(payload).to_bytes(3, "big") + struct.pack(">BBI", kind, flags, stream_id) + payload
