import type { CloudNetwork, FirewallMatch, FirewallRule, NetworkInstance } from "../../network-view.ts";
import { interfaceOf, markOf } from "../place.ts";
import type { Choice } from "./balancing.ts";
import { probeSource } from "./probes.ts";

/**
 * The router's packet rules for nft, in the place of all earlier ones: load balancers, alias IPs, 1:1 NAT of external addresses, the NAT
 * of those without one, and the firewall of instances. As on GCE, the firewall sees addresses as they are after NAT, lets in
 * only what a rule allows, and lets replies pass. `10.0.0.0/8` is inside, everything else outside. The client is outside, with a
 * VPN to internal load balancers and alias IPs.
 */
export function nftRules({ instances, firewall }: CloudNetwork, choices: readonly Choice[]): string {
  const external = instances.flatMap((one) =>
    one.externalIp === null ? [] : [`${one.externalIp} : ${one.internalIp}`],
  );
  const sources = instances.flatMap((one) => {
    const from = one.externalIp ?? one.natIp;
    return from === null ? [] : [`${one.internalIp} : ${from}`];
  });
  const probed = new Set(choices.flatMap(({ kept }) => kept));
  const aliases = instances.flatMap(({ id, aliasIps }) => aliasIps.map((ip) => ({ ip, id })));
  const internal = [...choices.map(({ balancer }) => balancer), ...aliases].filter(({ ip }) => ip.startsWith("10."));
  const ingress = firewall.flatMap((rule) => ingressRules(rule, instances));
  return `table ip quorate
delete table ip quorate
table ip quorate {
  map external {
    type ipv4_addr : ipv4_addr
${elements(external)}  }
  map sources {
    type ipv4_addr : ipv4_addr
${elements(sources)}  }
  map probed {
    type ipv4_addr : mark
${elements([...probed].map((id) => `${probeSource(id)} : ${markOf(id)}`))}  }
  map aliased {
    type ipv4_addr : mark
${elements(aliases.map(({ ip, id }) => `${ip} : ${markOf(id)}`))}  }
${choices.map(passOn).join("")}  chain balance {
    type filter hook prerouting priority mangle
    iifname "prober" meta mark set ip saddr map @probed accept
    meta mark set ip daddr map @aliased accept
${choices.map(({ balancer }) => `    ip daddr ${balancer.ip} tcp dport { ${balancer.ports.join(", ")} } jump ${chainOf(balancer)}\n`).join("")}  }
  chain destination {
    type nat hook prerouting priority dstnat
    dnat to ip daddr map @external
  }
  chain source {
    type nat hook postrouting priority srcnat
    ct original ip daddr 10.0.0.0/8 accept
    snat to ip saddr map @sources
  }
  chain forward {
    type filter hook forward priority filter
${internal.map(({ ip }) => `    iifname "client" ct original ip daddr ${ip} accept\n`).join("")}    iifname "client" ct original ip daddr 10.0.0.0/8 drop
  }
  chain firewall {
    type filter hook postrouting priority 150
    oifname "i*" jump ingress
    oifname != "i*" ct original ip daddr != 10.0.0.0/8 ip saddr 10.0.0.0/8 drop
  }
  chain ingress {
    ct state established,related accept
${ingress.map((line) => `    ${line}\n`).join("")}    drop
  }
}
`;
}

/**
 * A passthrough load balancer: a connection's packets, as they are, all go to the instance that a hash of their addresses and
 * ports has chosen. Only where that one has been taken out for long is another chosen, who knows nothing of the connection.
 * As on GCE, a SYN always begins a new connection: conntrack may still list an old one with the same ports.
 */
function passOn({ balancer, fresh, kept }: Choice): string {
  const follow = `    tcp flags & syn == 0 ct mark { ${kept.map(markOf).join(", ")} } meta mark set ct mark accept\n`;
  const chosen = fresh.map((id, index) => `${index} : ${markOf(id)}`).join(", ");
  const choose = `    ct mark set jhash ip saddr . tcp sport . ip daddr . tcp dport mod ${fresh.length} map { ${chosen} }\n`;
  return `  chain ${chainOf(balancer)} {
${kept.length === 0 ? "" : follow}${fresh.length === 0 ? "" : `${choose}    meta mark set ct mark\n`}  }
`;
}

function chainOf({ id }: Choice["balancer"]): string {
  return `balancer-${id}`;
}

function elements(entries: readonly string[]): string {
  return entries.length === 0 ? "" : `    elements = { ${entries.join(", ")} }\n`;
}

/** One line for each source and match: ranges that overlap would not fit into one set. */
function ingressRules(rule: FirewallRule, instances: readonly NetworkInstance[]): readonly string[] {
  const tagged = (tags: readonly string[]) =>
    instances.filter((one) => one.project === rule.project && one.tags.some((tag) => tags.includes(tag)));
  const all = instances.filter((one) => one.project === rule.project);
  const targets = (rule.targetTags.length > 0 ? tagged(rule.targetTags) : all).map(({ id }) => interfaceOf(id));
  if (targets.length === 0) return [];
  const ranges = rule.sourceRanges.filter((range) => !range.includes(":"));
  const sources = [...ranges, ...tagged(rule.sourceTags).map((one) => one.internalIp)];
  return sources.flatMap((source) =>
    rule.matches.map(
      (match) =>
        `oifname { ${targets.join(", ")} } ip saddr ${source} ${portMatch(match)}${rule.allow ? "accept" : "drop"} comment "${rule.name}"`,
    ),
  );
}

function portMatch({ protocol, ports }: FirewallMatch): string {
  if (protocol === "all") return "";
  return ports.length === 0 ? `meta l4proto ${protocol} ` : `${protocol} dport { ${ports.join(", ")} } `;
}
