import { alreadyExists, inUse, invalid } from "../../cloud-error.ts";
import type { Collection } from "../collection.ts";
import { addressUsers, externalIpUsers } from "../in-use.ts";
import { labelFingerprint, setLabels, unlabelled } from "../labels.ts";
import { link, parseBody, referenceKey, regionOf } from "../resource.ts";
import { identify } from "../write.ts";
import { type Address, addressBody } from "./address.ts";
import { freeExternalIp, freeInternalIp } from "./ip-allocation.ts";
import { defaultSubnetwork, requireSubnetwork, subnetworkContains } from "./subnetworks.ts";

export const addresses: Collection<Address> = {
  name: "addresses",
  kind: "compute#address",
  level: "regions",
  table: (store) => store.addresses,
  create: (write, body) => {
    const request = { ...parseBody(addressBody, body), ...unlabelled };
    const { store, place } = write;
    const identity = identify(write, "addresses", request.name);
    if (request.addressType === "EXTERNAL") {
      const { address } = request;
      // One that is in use, and not reserved, may be promoted.
      if (
        address &&
        (externalIpUsers(store, address).length === 0 ||
          store.addresses.values().some((each) => each.address === address))
      )
        throw invalid("resource.address", address, "External addresses are chosen by GCE.");
      return { ...request, ...identity, address: address || freeExternalIp(store) };
    }
    const subnetwork = requireSubnetwork(
      store,
      request.subnetwork
        ? referenceKey("resource.subnetwork", request.subnetwork, place.project)
        : defaultSubnetwork(place.project, regionOf(place)),
    );
    if (request.address) {
      if (!subnetworkContains(subnetwork, request.address))
        throw invalid("resource.address", request.address, `IP is not in '${subnetwork.key}'.`);
      const taken = store.addresses
        .values()
        .some((a) => a.subnetwork === subnetwork.key && a.address === request.address);
      if (taken) throw alreadyExists(request.address);
    }
    const address = request.address || freeInternalIp(store, subnetwork);
    return { purpose: "GCE_ENDPOINT", ...request, ...identity, subnetwork: subnetwork.key, address };
  },
  view: (store, address) => {
    const users = addressUsers(store, address);
    return {
      labelFingerprint: labelFingerprint(address),
      status: users.length > 0 ? "IN_USE" : "RESERVED",
      ...(users.length > 0 ? { users: users.map(link) } : {}),
      ...(address.subnetwork ? { subnetwork: link(address.subnetwork) } : {}),
    };
  },
  beforeDelete: ({ store }, address) => {
    // Kubernetes relies on this: the rule of a Service keeps the IP as an ephemeral one. Of other users, nobody has seen that.
    if (String(address["description"]).includes("kubernetes.io/service-name")) return;
    const [user] = addressUsers(store, address);
    if (user !== undefined) throw inUse(address.key, user);
  },
  actions: { setLabels },
};
