import * as z from "zod";
import { notImplemented } from "../../cloud-error.ts";
import type { Collection } from "../collection.ts";
import { regionNames } from "../region.ts";
import { keyOf, link, parseBody, placeOf, type Resource, resourceName } from "../resource.ts";
import { identify } from "../write.ts";
import { beganWithNetwork, isAutoMode, networkCreated } from "./network.ts";
import { defaultSubnetwork } from "./subnetworks.ts";

const networkBody = z.looseObject({ name: resourceName, autoCreateSubnetworks: z.boolean().optional() });

export const networks: Collection<Resource> = {
  name: "networks",
  kind: "compute#network",
  level: "global",
  table: (store) => store.networks,
  given: (place, store) => {
    const key = keyOf(place, "networks", "default");
    const network = { key, id: "1000000000000000001", name: "default", creationTimestamp: networkCreated };
    return beganWithNetwork(store, place.project) ? [network] : [];
  },
  create: (write, body) => {
    const { name, autoCreateSubnetworks } = parseBody(networkBody, body);
    if (autoCreateSubnetworks !== (name === "default"))
      throw notImplemented(
        "POST",
        `${keyOf(write.place, "networks", name)} (only 'default' in auto mode, and others in custom mode)`,
      );
    return identify(write, "networks", name);
  },
  view: (store, { key, id }) => {
    const place = placeOf(key);
    const given = isAutoMode(key) ? regionNames().map((region) => defaultSubnetwork(place.project, region)) : [];
    const made = store.subnetworks.values().filter(({ network }) => network === key);
    return {
      selfLinkWithId: link(keyOf(place, "networks", id)),
      autoCreateSubnetworks: isAutoMode(key),
      mtu: 1460,
      routingConfig: { routingMode: "REGIONAL" },
      networkFirewallPolicyEnforcementOrder: "AFTER_CLASSIC_FIREWALL",
      subnetworks: [...given, ...made.map((subnetwork) => subnetwork.key)].map(link),
    };
  },
};
