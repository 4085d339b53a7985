import { type Cidr, overlap, parseCidr } from "../../../cluster/file/cidr.ts";
import { inUse, invalid, notFound } from "../../cloud-error.ts";
import type { Store } from "../../store.ts";
import type { Collection } from "../collection.ts";
import { subnetworkUsers } from "../in-use.ts";
import { automaticRange, regionNames } from "../region.ts";
import { fingerprint, keyOf, link, type Place, parseBody, placeOf, referenceKey, regionOf } from "../resource.ts";
import { identify } from "../write.ts";
import { findNetwork, hasDefaultNetwork, isAutoMode, networkCreated } from "./network.ts";
import { type Subnetwork, subnetworkBody } from "./subnetwork.ts";

/** Where networks of the automatic mode make their subnetworks, now and in regions to come. */
const automaticRanges = "10.128.0.0/9";

export const subnetworks: Collection<Subnetwork> = {
  name: "subnetworks",
  kind: "compute#subnetwork",
  level: "regions",
  table: (store) => store.subnetworks,
  given: automaticIn,
  create: (write, body) => {
    const request = parseBody(subnetworkBody, body);
    const network = findNetwork(write.store, referenceKey("resource.network", request.network, write.place.project));
    const refused = (why: string) => invalid("resource.ipCidrRange", request.ipCidrRange, why);
    const range = parseCidr(request.ipCidrRange);
    if (range === undefined || range.first % range.size !== 0) throw refused("Must be a valid CIDR range.");
    if (isAutoMode(network) && overlap(range, rangeOf({ ipCidrRange: automaticRanges })))
      throw refused(`Subnetworks in auto subnet mode networks cannot overlap with ${automaticRanges}.`);
    const [other] = write.store.subnetworks
      .values()
      .filter((each) => each.network === network && overlap(range, rangeOf(each)));
    if (other !== undefined) throw refused(`It conflicts with existing subnetwork '${other.key}'.`);
    return { ...request, ...identify(write, "subnetworks", request.name), network };
  },
  view: (_store, subnetwork) => ({
    network: link(subnetwork.network),
    gatewayAddress: addressIn(subnetwork, 1),
    privateIpGoogleAccess: false,
    purpose: "PRIVATE",
    stackType: "IPV4_ONLY",
    fingerprint: fingerprint(subnetwork),
  }),
  beforeDelete: ({ store }, { key }) => {
    const [user] = subnetworkUsers(store, key);
    if (user !== undefined) throw inUse(key, user);
  },
};

/** The subnetwork at `key`; 404 where there is none. */
export function requireSubnetwork(store: Store, key: string): Subnetwork {
  const made = store.subnetworks.get(key);
  const [given] = automaticIn(placeOf(key), store);
  const found = made ?? (given?.key === key ? given : undefined);
  if (found === undefined) throw notFound(key);
  return found;
}

/** The subnetwork `default` of a region. */
export function defaultSubnetwork(project: string, region: string): string {
  return keyOf({ project, scope: `regions/${region}` }, "subnetworks", "default");
}

/** Whether an internal address lies in the subnetwork. */
export function subnetworkContains(subnetwork: Subnetwork, ip: string): boolean {
  const address = parseCidr(`${ip}/32`);
  return address !== undefined && overlap(address, rangeOf(subnetwork));
}

/** The addresses that a subnetwork has for instances: GCE keeps the first two and the last two. */
export function* addressesOf(subnetwork: Subnetwork): Generator<string> {
  const { size } = rangeOf(subnetwork);
  for (let number = 2; number < size - 2; number += 1) yield addressIn(subnetwork, number);
}

function addressIn(subnetwork: Subnetwork, number: number): string {
  const address = rangeOf(subnetwork).first + number;
  return [24, 16, 8, 0].map((shift) => Math.floor(address / 2 ** shift) % 256).join(".");
}

function rangeOf({ ipCidrRange }: Pick<Subnetwork, "ipCidrRange">): Cidr {
  const range = parseCidr(ipCidrRange);
  if (range === undefined) throw new Error(`the subnetwork has no range: ${ipCidrRange}`);
  return range;
}

function automaticIn(place: Place, store: Store): readonly Subnetwork[] {
  return regionNames().includes(regionOf(place)) && hasDefaultNetwork(store, place.project) ? [automatic(place)] : [];
}

function automatic(place: Place): Subnetwork {
  return {
    key: defaultSubnetwork(place.project, regionOf(place)),
    id: "1000000000000000002",
    name: "default",
    creationTimestamp: networkCreated,
    network: `projects/${place.project}/global/networks/default`,
    ipCidrRange: automaticRange(regionOf(place)),
  };
}
