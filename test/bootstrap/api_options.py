"""Lets kubeadm and the agent write the API server's manifest in turns. Writes what it is after each."""

import json
import sys
from dataclasses import replace

from quorate.kubeadm import api_options
from quorate.kubeadm.commands import Kubeadm
from quorate.kubeadm.configuration import API_SERVER, POLICIES
from quorate.program import read_existing, write_file
from quorate.settings import Settings

given = json.load(sys.stdin)
sys.stdout, answer = sys.stderr, sys.stdout
write_file(f"{POLICIES}/authentication.yaml", given["authentication"])
# There is no metadata server here.
api_options.read_add_ons = lambda: {"workers": []}
settings = Settings(**given["settings"])
api_options.follow(settings)
Kubeadm(settings, "token").init_phase("control-plane", "apiserver")
manifests = []
for options in given["options"]:
    api_options.follow(replace(settings, api_server=options))
    by_agent = read_existing(API_SERVER)
    Kubeadm(settings, "token").init_phase("control-plane", "apiserver")
    manifests.append([by_agent, read_existing(API_SERVER)])
json.dump(manifests, answer)
