"""
Keeps the list of a proxy on a node, which leads an address there to the API servers of the cluster: it asks the API itself, through that
proxy and with the kubelet's certificate. The last list stays on disk, so that a node that boots needs nobody to find its cluster.
"""

import json
import re
import sys
from functools import partial

from quorate.journal import say
from quorate.program import apply_file, read_existing, read_file, run, write_file
from quorate.tls import PKI, Client

_SETTINGS = "/etc/quorate-node/proxy.json"
_KNOWN = "/var/lib/quorate-node/servers.json"
_KUBELET = "/etc/kubernetes/kubelet.conf"
_CERTIFICATE = "/var/lib/kubelet/pki/kubelet-client-current.pem"
_SERVERS = "/api/v1/namespaces/default/endpoints/kubernetes"
_SERVICE = "quorate-node-proxy.service"


def refresh():
    """One look at the list; the proxy goes on with its connections where it has changed. OSError, ProgramFailed."""
    settings = json.loads(read_existing(_SETTINGS))
    proxy = f"https://{settings['address']}:{settings['port']}"
    known = json.loads(read_file(_KNOWN) or "[]") or settings["servers"]
    found = _ask(proxy)
    # All that it knows may have gone while the node was off.
    servers = found or _ask(settings["endpoint"]) or known
    if servers != known:
        say(f"the API servers are {', '.join(servers)}")
    write_file(_KNOWN, json.dumps(servers))
    apply_file(settings["path"], configuration(settings, servers), partial(run, "systemctl", "reload-or-restart", _SERVICE))
    if found:
        _lead_kubelet(proxy)


def configuration(settings: dict[str, str], servers: list[str]):
    """The proxy's configuration with these servers: a part of the text is there once for each."""
    each = [settings["server"].replace("@host@", host) for host in servers]
    return settings["before"] + "".join(each) + settings["after"]


def _ask(url: str):
    """The addresses of all API servers, as they say themselves; none where no one answers, or the node has not joined yet."""
    try:
        subsets = Client(url, f"{PKI}/ca.crt", _CERTIFICATE).call("GET", _SERVERS).get("subsets") or []
    except (OSError, ValueError) as error:
        say(f"cannot list the API servers at {url}: {error}")
        return []
    return sorted(address["ip"] for subset in subsets for address in subset.get("addresses") or [])


def _lead_kubelet(proxy: str):
    """Lets the kubelet use the proxy, which has just answered. Joining has given it the endpoint."""
    config = read_file(_KUBELET) or ""
    led = re.sub(r"(?m)^(\s+server:).*$", rf"\1 {proxy}", config)
    if led != config:
        say(f"the kubelet uses {proxy}")
        write_file(_KUBELET, led)
        run("systemctl", "restart", "kubelet.service")


if __name__ == "__main__":
    sys.exit(refresh())
