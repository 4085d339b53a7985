import type * as z from "zod";
import { inUse, invalid, notFound } from "../../cloud-error.ts";
import type { Store } from "../../store.ts";
import type { Collection } from "../collection.ts";
import { externalIpUsers } from "../in-use.ts";
import { link, parseBody, placeOf, type Resource, referenceKey } from "../resource.ts";
import { identify, requested, type Write } from "../write.ts";
import { findNetwork } from "./network.ts";
import { type Nat, type natBody, type Router, routerBody } from "./router.ts";
import type { Subnetwork } from "./subnetwork.ts";
import { requireSubnetwork } from "./subnetworks.ts";

export const routers: Collection<Router> = {
  name: "routers",
  kind: "compute#router",
  level: "regions",
  table: (store) => store.routers,
  create: (write, body) => {
    const request = parseBody(routerBody, body);
    return routerFrom(write, identify(write, "routers", request.name), request);
  },
  view: (_store, router) => ({
    ...router.fields,
    fields: undefined,
    network: link(router.network),
    nats: router.nats.map(({ ips: _ips, ...nat }) => ({
      ...nat,
      natIps: nat.natIps.map(link),
      subnetworks: nat.subnetworks?.map((subnetwork) => ({ ...subnetwork, name: link(subnetwork.name) })),
    })),
  }),
  update: (write, router, body) => {
    const { key, id, name, creationTimestamp, network, nats, fields } = router;
    const merged = requested(write, { ...fields, name, network, nats }, body);
    return routerFrom(write, { key, id, name, creationTimestamp }, parseBody(routerBody, merged));
  },
};

function routerFrom(write: Write, identity: Resource, request: z.output<typeof routerBody>): Router {
  const { name: _name, network, nats, region: _region, ...fields } = request;
  const key = findNetwork(write.store, referenceKey("resource.network", network, write.place.project));
  const router = { ...identity, network: key, fields, nats: nats.map((nat) => natFrom(write, identity.key, nat)) };
  refuseSecondNat(write.store, router);
  return router;
}

function natFrom({ store, place }: Write, router: string, nat: z.output<typeof natBody>): Nat {
  const field = `resource.nats.natIps`;
  if (nat.natIpAllocateOption === "MANUAL_ONLY" && nat.natIps.length === 0)
    throw invalid(field, "", "NAT IPs are needed where they are allocated by hand.");
  const subnetworks = nat.subnetworks?.map((subnetwork, index) => {
    const reference = referenceKey(`resource.nats.subnetworks[${index}].name`, subnetwork.name, place.project);
    return { ...subnetwork, name: requireSubnetwork(store, reference).key };
  });
  const found = nat.natIps.map((reference) => {
    const key = referenceKey(field, reference, place.project);
    const address = store.addresses.get(key);
    if (address === undefined) throw notFound(key);
    if (address.addressType !== "EXTERNAL" || placeOf(key).scope !== place.scope)
      throw invalid(field, reference, "Must be an external address of the router's region.");
    const [user] = externalIpUsers(store, address.address).filter((other) => other !== router);
    if (user !== undefined) throw inUse(key, user);
    return address;
  });
  return {
    ...nat,
    ...(subnetworks ? { subnetworks } : {}),
    natIps: found.map(({ key }) => key),
    ips: found.map(({ address }) => address),
  };
}

/**
 * Each range of a subnetwork has one NAT. A NAT for all subnetworks is the only one of its network and region. GCE says so in
 * these words, of the first NAT that does not fit.
 */
function refuseSecondNat(store: Store, router: Router): void {
  const { scope } = placeOf(router.key);
  const others = store.routers
    .values()
    .filter(
      (other) => other.key !== router.key && other.network === router.network && placeOf(other.key).scope === scope,
    )
    .flatMap(({ nats }) => nats);
  for (const [index, nat] of router.nats.entries()) {
    const earlier = [...others, ...router.nats.slice(0, index)];
    const field = `resource.nats[${index}]`;
    const option = nat.sourceSubnetworkIpRangesToNat;
    const [all] = earlier.filter(coversAll);
    const [other] = coversAll(nat) ? earlier : [];
    const found = (all ?? other)?.sourceSubnetworkIpRangesToNat;
    if (found !== undefined)
      throw invalid(
        `${field}.sourceSubnetworkIpRangesToNat`,
        option,
        `Can not create new Nats since a Nat with option ${found} exists.`,
      );
    const taken = listed(nat).findIndex((one) =>
      earlier.some((other) => listed(other).some((two) => one.name === two.name && share(one, two))),
    );
    if (taken >= 0)
      throw invalid(
        `${field}.subnetworks[${taken}].sourceIpRangesToNat`,
        "",
        "The subnetwork is already configured with ALL_IP_RANGES for Nat which conflicts with the specified IpRangeToNatOption options in this Nat.",
      );
  }
}

function coversAll(nat: Nat): boolean {
  return nat.sourceSubnetworkIpRangesToNat !== "LIST_OF_SUBNETWORKS";
}

/** The subnetworks that a NAT names. */
function listed(nat: Nat): NonNullable<Nat["subnetworks"]> {
  return nat.subnetworks ?? [];
}

type Ranges = Pick<ReturnType<typeof listed>[number], "sourceIpRangesToNat">;

function share({ sourceIpRangesToNat: one }: Ranges, { sourceIpRangesToNat: two }: Ranges): boolean {
  return [...one, ...two].includes("ALL_IP_RANGES") || one.some((option) => two.includes(option));
}

/** The external IP that instances of a subnetwork without one of their own go out by; undefined where no NAT covers it. */
export function natIpOf(store: Store, { key, network }: Subnetwork): string | undefined {
  const { scope } = placeOf(key);
  const nats = store.routers
    .values()
    .filter((router) => router.network === network && placeOf(router.key).scope === scope)
    .flatMap((router) => router.nats);
  return nats.find((nat) => coversAll(nat) || listed(nat).some(({ name }) => name === key))?.ips[0];
}
