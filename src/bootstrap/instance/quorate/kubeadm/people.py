"""Lets people log in with tokens of their issuers. Each of their names gets a prefix, so that none is a name of the system."""

import json
from typing import Any


def authenticators(issuers: list[dict[str, Any]], of_nodes: list[dict[str, Any]]):
    """The API server's list `jwt`, for the issuers of the cluster file and for nodes. It takes each URL only once."""
    known = {each["issuer"]["url"]: each for each in of_nodes}
    for issuer in issuers:
        nodes = known.get(issuer["url"])
        known[issuer["url"]] = _alone(issuer) if nodes is None else _beside(issuer, nodes)
    return list(known.values())


def _alone(issuer: dict[str, Any]):
    claims = {"username": issuer["usernameClaim"], "groups": issuer.get("groupsClaim")}
    return {
        "issuer": {"url": issuer["url"], "certificateAuthority": issuer.get("certificateAuthority", ""), **_any_of(issuer["audiences"])},
        "claimValidationRules": [{"claim": claim, "requiredValue": value} for claim, value in issuer["requiredClaims"].items()],
        "claimMappings": {key: {"claim": claim, "prefix": f"{issuer['name']}:"} for key, claim in claims.items() if claim},
    }


def _beside(issuer: dict[str, Any], nodes: dict[str, Any]):
    """One entry for both. A token's audience decides which rules it has to keep, and so which name it gets."""
    is_node = f"claims.aud in {_cel(nodes['issuer']['audiences'])}"
    required = {**issuer["requiredClaims"], **({"email_verified": True} if issuer["usernameClaim"] == "email" else {})}
    rules = [f"claims.aud in {_cel(issuer['audiences'])}", *(f"claims[{_cel(claim)}] == {_cel(value)}" for claim, value in required.items())]
    person = {"username": f"{_cel(issuer['name'] + ':')} + claims[{_cel(issuer['usernameClaim'])}]", "groups": "[]"}
    return {
        **nodes,
        "issuer": {**nodes["issuer"], **_any_of([*nodes["issuer"]["audiences"], *issuer["audiences"]])},
        "claimValidationRules": [
            *({**rule, "expression": f"!({is_node}) || ({rule['expression']})"} for rule in nodes["claimValidationRules"]),
            *({"expression": f"{is_node} || {rule}"} for rule in rules),
        ],
        "claimMappings": {
            key: {"expression": f"{is_node} ? ({nodes['claimMappings'][key]['expression']}) : {value}"} for key, value in person.items()
        },
    }


def _any_of(audiences: list[str]):
    return {"audiences": sorted(set(audiences)), "audienceMatchPolicy": "MatchAny"}


def _cel(value: object):
    """A literal of CEL, which reads JSON but for its pairs of surrogates."""
    return json.dumps(value, ensure_ascii=False)
