"""HAProxy and keepalived, which serve a virtual IP on each replica: their configuration follows the cluster's members."""

import json
import os
import shutil
import time
from functools import partial
from urllib.request import urlopen

from quorate.endpoint.nft import nft
from quorate.peers import Peer, find
from quorate.program import ProgramFailed, apply_file, output, remove_file, run
from quorate.settings import Settings, read_announced
from quorate.tls import PKI

# Where HAProxys find this replica's API server, where HAProxy itself listens, and where it says that it lives.
INTAKE, FRONT, _ALIVE = 6444, 6445, 6446
# There while this replica may hold the address.
ABLE = "/run/quorate/able"
# An address that means nothing (RFC 7600): only whom keepalived has elected has it.
ELECTED = "192.0.0.8"
_TABLE = ("ip", "quorate_virtual_ip")
_RULES = "/etc/haproxy/quorate.nft"
_HAPROXY = "/etc/haproxy/quorate.cfg"
_KEEPALIVED = "/etc/keepalived/quorate.conf"
_SERVICES = {_HAPROXY: "quorate-haproxy.service", _KEEPALIVED: "quorate-keepalived.service"}
# In seconds. A replica that was replaced has its name and another address.
_LOOK_EVERY = 30


class Balancer:
    def __init__(self, settings: Settings):
        self._settings = settings
        self._members = None
        self._looked = 0.0
        # The other replicas, as far as DNS knows them.
        self.others: tuple[Peer, ...] = ()
        # Whether this replica is to get no traffic.
        self.closed = False

    def keep(self, closed: bool):
        """To be called often: brings the programs to what they should do now. OSError, ProgramFailed."""
        self.closed = closed
        if not self._begun():
            return
        self._look()
        rules = _rules(self._settings, closed)
        if nft("list", "table", *_TABLE)[0] != 0:
            # Others may flush all rules.
            remove_file(f"{_RULES}.applied")
        apply_file(_RULES, rules, partial(_load, rules))
        texts = {_HAPROXY: _haproxy(self._settings, self.others)}
        if self.others:
            texts[_KEEPALIVED] = _keepalived(self._settings, self.others)
        for path, text in texts.items():
            apply_file(path, text, partial(_reload, _SERVICES[path]))

    def works(self):
        """Whether HAProxy runs where it should."""
        return not self._begun() or is_alive()

    def _begun(self):
        return os.path.exists(f"{PKI}/ca.crt") and shutil.which("haproxy") is not None

    def _look(self):
        try:
            members = read_announced().replicas
        except (OSError, ValueError):
            return
        if members == self._members and time.monotonic() - self._looked < _LOOK_EVERY:
            return
        try:
            self.others = find(self._settings, members)
        except OSError:
            # A host that DNS does not find for a moment still exists.
            return
        self._members, self._looked = members, time.monotonic()


def is_alive():
    """Whether HAProxy on this instance answers."""
    try:
        with urlopen(f"http://127.0.0.1:{_ALIVE}/", timeout=1) as answer:
            return answer.status == 200
    except OSError:
        return False


def _load(rules: str):
    if nft("-f", "-", given=rules)[0] != 0:
        raise ProgramFailed("nft rejected the rules for the virtual IP")


def _reload(service: str):
    run("systemctl", "enable", service)
    run("systemctl", "reload-or-restart", service)


def _rules(settings: Settings, closed: bool):
    """
    Clients of the address go to HAProxy. Any HAProxy finds the API server behind a port of its own, by which its connections
    are distinguished from others; while the replica is closed, nobody is there.
    """
    to_api = f"ip daddr {settings.ip} tcp dport {INTAKE} dnat to {settings.ip}:{settings.port}"
    intake = "" if closed else f"    {to_api}\n"
    name = " ".join(_TABLE)
    return f"""table {name}
delete table {name}
table {name} {{
  chain arriving {{
    type nat hook prerouting priority dstnat
    ip daddr {settings.endpoint} tcp dport {settings.port} dnat to {settings.ip}:{FRONT}
{intake}  }}
  chain own {{
    type nat hook output priority -100
{intake}  }}
}}
"""


def _haproxy(settings: Settings, others: tuple[Peer, ...]):
    servers = sorted([(settings.name, settings.ip), *((other.name, other.ip) for other in others)])
    lines = "".join(f"    server {name} {ip}:{INTAKE}\n" for name, ip in servers)
    return f"""# Written by Quorate's agent.
global
    user nobody
    group nogroup

defaults
    mode tcp
    timeout connect 2s
    # Long enough for an idle `kubectl exec`. Connections to whoever is gone end by keepalive.
    timeout client 4h
    timeout server 4h
    option clitcpka
    option srvtcpka
    # A replica that refuses a connection is leaving: another one takes it.
    retries 3
    option redispatch 1

frontend api
    bind {settings.ip}:{FRONT}
    default_backend replicas

backend replicas
    balance leastconn
    option httpchk GET /readyz
    http-check expect status 200
    default-server check check-ssl verify required ca-file {PKI}/ca.crt inter 2s fastinter 1s fall 2 rise 2 tcp-ut 10s
{lines}
frontend alive
    mode http
    timeout client 5s
    bind 127.0.0.1:{_ALIVE}
    monitor-uri /
"""


def _interface_of(ip: str):
    """The name of the network interface with that address. ProgramFailed, ValueError."""
    links = json.loads(output("ip", "-json", "address")[1])
    found = [link["ifname"] for link in links if any(each.get("local") == ip for each in link["addr_info"])]
    if not found:
        raise ValueError(f"no interface has {ip}")
    return found[0]


def _keepalived(settings: Settings, others: tuple[Peer, ...]):
    peers = "".join(f"    {other.ip}\n" for other in others)
    return f"""# Written by Quorate's agent.
global_defs {{
  router_id {settings.name}
  enable_script_security
  script_user root
  vrrp_version 3
  # Pods can send what they like.
  vrrp_check_unicast_src
}}
vrrp_script able {{
  script "/usr/bin/test -e {ABLE}"
  interval 1
  fall 1
  rise 1
}}
vrrp_instance api {{
  state BACKUP
  nopreempt
  interface {_interface_of(settings.ip)}
  virtual_router_id 51
  priority 100
  advert_int 0.5
  unicast_src_ip {settings.ip}
  unicast_peer {{
{peers}  }}
  virtual_ipaddress {{
    {ELECTED}/32 dev lo
  }}
  track_script {{
    able
  }}
}}
"""
