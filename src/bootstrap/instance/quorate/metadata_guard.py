"""
Keeps pods from the metadata server. It gives a token of the replica's own service account to whoever asks, and with that a pod
could read the cluster's keys. DNS and time, which the same address serves, stay. Pods on the host's network are not forwarded,
so they still reach it.
"""

from quorate.program import ProgramFailed, output

_TABLE = ("ip", "quorate_metadata")
_RULES = """
table ip quorate_metadata
delete table ip quorate_metadata
table ip quorate_metadata {
  chain forward {
    type filter hook forward priority -150; policy accept;
    ip daddr 169.254.169.254 tcp dport 53 accept
    ip daddr 169.254.169.254 udp dport { 53, 123 } accept
    ip daddr 169.254.169.254 drop
  }
}
"""


def guard_metadata():
    """Installs the rules if they are missing or outdated: other programs may flush all rules. ProgramFailed."""
    status, rules = output("nft", "list", "table", *_TABLE)
    if status == 0 and "169.254.169.254 drop" in rules:
        return
    status, _ = output("nft", "-f", "-", given=_RULES)
    if status != 0:
        raise ProgramFailed(f"nft cannot block pods' access to the metadata server: status {status}")
