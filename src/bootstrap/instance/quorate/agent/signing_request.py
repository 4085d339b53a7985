"""
Reads a certificate signing request (RFC 2986). Python's library cannot, and in what openssl prints, one name can pose as several.
Whatever a kubelet would not write is refused.
"""

import base64
import ipaddress
import re

_PEM = re.compile(r"-----BEGIN CERTIFICATE REQUEST-----\n([A-Za-z0-9+/=\n]+)-----END CERTIFICATE REQUEST-----\n")
# Object identifiers, in hexadecimal DER.
_FIELDS = {"550403": "CN", "55040a": "O"}
_EXTENSIONS, _ALTERNATIVE_NAMES = "2a864886f70d01090e", "551d11"
_DNS, _IP = 0x82, 0x87


def read(pem: str):
    """Its subject, such as ["O=a", "CN=b"], and its alternative names, such as {"DNS:b", "IP:10.0.0.1"}. ValueError."""
    found = _PEM.fullmatch(pem)
    if found is None:
        raise ValueError("expected exactly one PEM certificate request")
    [whole] = _values(base64.b64decode(found[1]))
    signed, _algorithm, _signature = _values(whole)
    _version, subject, _key, attributes = _values(signed)
    fields = [_values(field) for group in _values(subject) for field in _values(group)]
    names = _only(_ALTERNATIVE_NAMES, _only(_EXTENSIONS, attributes))
    return [f"{_FIELDS.get(key.hex())}={value.decode()}" for key, value in fields], {_name(*each) for each in _items(names)}


def _only(identifier: str, pairs: bytes):
    """The one value of the one pair in a list, which has to have this identifier."""
    [pair] = _values(pairs)
    key, wrapped = _values(pair)
    if key.hex() != identifier:
        raise ValueError("the CSR has extensions other than SANs")
    [value] = _values(wrapped)
    return value


def _name(tag: int, value: bytes):
    if tag not in (_DNS, _IP):
        raise ValueError("the CSR has a SAN that is neither a DNS name nor an IP address")
    return f"DNS:{value.decode()}" if tag == _DNS else f"IP:{ipaddress.ip_address(value)}"


def _values(der: bytes):
    return [value for _, value in _items(der)]


def _items(der: bytes):
    """Tag and content of each element."""
    while der:
        tag, length = der[:2]
        start = 2 + max(0, length - 0x80)
        end = start + (length if length < 0x80 else int.from_bytes(der[2:start], "big"))
        if end > len(der) or length == 0x80 or tag & 0x1F == 0x1F:
            raise ValueError("the CSR is not valid DER")
        yield tag, der[start:end]
        der = der[end:]
