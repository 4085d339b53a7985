"""What replicas do for the cluster autoscaler (docs/decisions/0072)."""

import re
import time
from datetime import datetime

from quorate import peers, tls
from quorate.agent import listing
from quorate.agent.add_ons import read_config_map
from quorate.journal import say
from quorate.settings import Settings

AUTOSCALER = "cluster-autoscaler"
# The autoscaler writes its status every ten seconds, unless a scale-up holds it up.
_FRESH_SECONDS = 120


def name_instances(api: tls.Client, settings: Settings):
    """Gives provider IDs to Nodes of earlier releases: a single Node without one stops the autoscaler. OSError, ValueError."""
    nodes = listing.objects(api, listing.NODES)
    names = [node["metadata"]["name"] for node in nodes if not node["spec"].get("providerID")]
    found = [(peer.name, peer.zone) for peer in peers.find(settings, names)] + [(settings.name, settings.zone)]
    for name in names:
        zones = [zone for each, zone in found if each == name]
        # It can never be changed.
        if len(zones) == 1:
            change = {"spec": {"providerID": f"gce://{settings.project}/{zones[0]}/{name}"}}
            api.call("PATCH", f"/api/v1/nodes/{name}", change, content_type="application/merge-patch+json")
            say(f"set the provider ID of the Node {name}")


def scalable_groups(api: tls.Client, cluster: str):
    """
    Returns the groups that the autoscaler's status names, each with True if it is healthy and not backing off after a failed
    scale-up. None if the status is missing or old: the autoscaler writes it only when it can read its groups. OSError, ValueError.
    """
    text = read_config_map(api, f"{AUTOSCALER}-status").get("status", "")
    # The YAML's keys are sorted from 1.35 on, and not before.
    written = re.search(r"(?m)^time: \W?([\d-]+ [\d:]+)\S* ([+-]\d{4})", text)
    if written is None or time.time() - datetime.strptime("".join(written.groups()), "%Y-%m-%d %H:%M:%S%z").timestamp() > _FRESH_SECONDS:
        return None
    whole, *groups = re.split(r"(?m)^-(?= )", text)
    states = lambda part: re.findall(r"(?m)^    status: (\w+)$", part)
    scalable: dict[str, bool] = {}
    for part in groups:
        if name := re.search(rf"(?m)^ +name: \S+/instanceGroups/{cluster}-([a-z0-9-]+)$", part):
            scalable[name[1]] = "Healthy" in states(whole) and "Healthy" in states(part) and "Backoff" not in states(part)
    return scalable
