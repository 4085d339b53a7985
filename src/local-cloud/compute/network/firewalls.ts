import type * as z from "zod";
import type { Store } from "../../store.ts";
import type { Collection } from "../collection.ts";
import { keyOf, link, type Place, parseBody, referenceKey } from "../resource.ts";
import { identify, requested, type Write } from "../write.ts";
import { type Firewall, firewallBody } from "./firewall.ts";
import { beganWithNetwork, findNetwork, networkCreated } from "./network.ts";

export const firewalls: Collection<Firewall> = {
  name: "firewalls",
  kind: "compute#firewall",
  level: "global",
  table: (store) => store.firewalls,
  given: defaultRules,
  create: (write, body) => {
    const request = parsed(write, body);
    return { ...request, ...identify(write, "firewalls", request.name) };
  },
  view: (_store, firewall) => ({ network: link(firewall.network) }),
  update: (write, firewall, body) => {
    const { key, id, name, creationTimestamp } = firewall;
    const merged = requested(write, firewall, body);
    return { ...parsed(write, merged), key, id, name, creationTimestamp };
  },
};

/** The rules that Google makes with the network `default`. They let in more than most people think. */
export function defaultRules(place: Place, store: Store): readonly Firewall[] {
  if (!beganWithNetwork(store, place.project)) return [];
  const rule = (
    name: string,
    number: number,
    range: string,
    ...allowed: NonNullable<Firewall["allowed"]>
  ): Firewall => ({
    key: keyOf(place, "firewalls", name),
    id: `100000000000000001${number}`,
    name,
    creationTimestamp: networkCreated,
    network: `projects/${place.project}/global/networks/default`,
    direction: "INGRESS",
    priority: 65534,
    disabled: false,
    sourceRanges: [range],
    allowed,
    logConfig: { enable: false },
  });
  const ports = (IPProtocol: string, range: string) => ({ IPProtocol, ports: [range] });
  const icmp = { IPProtocol: "icmp" };
  return [
    rule("default-allow-internal", 0, "10.128.0.0/9", ports("tcp", "0-65535"), ports("udp", "0-65535"), icmp),
    rule("default-allow-ssh", 1, "0.0.0.0/0", ports("tcp", "22")),
    rule("default-allow-rdp", 2, "0.0.0.0/0", ports("tcp", "3389")),
    rule("default-allow-icmp", 3, "0.0.0.0/0", icmp),
  ];
}

function parsed(write: Write, body: unknown): z.output<typeof firewallBody> {
  const request = parseBody(firewallBody, body);
  const network = findNetwork(write.store, referenceKey("resource.network", request.network, write.place.project));
  const anywhere = request.direction === "INGRESS" && !request.sourceRanges?.length && !request.sourceTags?.length;
  return { ...request, network, ...(anywhere ? { sourceRanges: ["0.0.0.0/0"] } : {}) };
}
