import type * as z from "zod";
import { invalid, notFound } from "../../cloud-error.ts";
import type { Collection } from "../collection.ts";
import { externalIpUsers } from "../in-use.ts";
import { labelFingerprint, setLabels, unlabelled } from "../labels.ts";
import { claimExternalIp, claimInternalIp, freeExternalIp, freeInternalIp } from "../network/ip-allocation.ts";
import { defaultSubnetwork, requireSubnetwork } from "../network/subnetworks.ts";
import { fingerprint, link, parseBody, referenceKey, regionOf } from "../resource.ts";
import { identify, type Write } from "../write.ts";
import { type ForwardingRule, forwardingRuleBody } from "./forwarding-rule.ts";

export const forwardingRules: Collection<ForwardingRule> = {
  name: "forwardingRules",
  kind: "compute#forwardingRule",
  level: "regions",
  table: (store) => store.forwardingRules,
  create: (write, body) => {
    const request = parseBody(forwardingRuleBody, { loadBalancingScheme: "EXTERNAL", ...Object(body) });
    const identity = identify(write, "forwardingRules", request.name);
    return {
      ...request,
      ...unlabelled,
      ...identity,
      ...(request.target === undefined ? toService(write, request) : toPool(write, request, request.target)),
      ...addresses[request.loadBalancingScheme](write, request, identity.key),
    };
  },
  view: (_store, rule) => ({
    backendService: rule.backendService && link(rule.backendService),
    target: rule.target && link(rule.target),
    ...(rule.network && rule.subnetwork ? { network: link(rule.network), subnetwork: link(rule.subnetwork) } : {}),
    labelFingerprint: labelFingerprint(rule),
    fingerprint: fingerprint(rule),
  }),
  actions: { setLabels },
};

type Request = z.output<typeof forwardingRuleBody>;

function toService(write: Write, request: Request) {
  const backendService = referenceKey("resource.backendService", request.backendService ?? "", write.place.project);
  const service = write.store.backendServices.get(backendService);
  if (service === undefined) throw notFound(backendService);
  if (service.loadBalancingScheme !== request.loadBalancingScheme)
    throw invalid("resource.backendService", backendService, "The load balancing schemes do not match.");
  return { backendService };
}

function toPool({ store, place }: Write, request: Request, reference: string) {
  const target = referenceKey("resource.target", reference, place.project);
  if (store.targetPools.get(target) === undefined) throw notFound(target);
  if (request.backendService !== undefined || request.loadBalancingScheme !== "EXTERNAL")
    throw invalid("resource.target", target, "Only an external rule without a backend service can have a target pool.");
  return { target };
}

/** Where the rule's traffic comes in, by the scheme of the load balancer: the reserved IP that it names, or any free one. */
const addresses = { EXTERNAL: external, INTERNAL: internal } satisfies Record<
  Request["loadBalancingScheme"],
  (write: Write, request: Request, user: string) => Pick<ForwardingRule, "IPAddress" | "network" | "subnetwork">
>;

function external(write: Write, request: Request, user: string) {
  const { store } = write;
  const wanted = wantedIp(write, request);
  if (wanted === undefined) return { IPAddress: freeExternalIp(store) };
  const ip = claimExternalIp(store, ipField, wanted, userFor(write, request, user, wanted));
  const tier = store.addresses.values().find((candidate) => candidate.address === ip)?.networkTier;
  if (tier !== request.networkTier)
    throw invalid("resource.networkTier", request.networkTier, `The address is of tier ${tier}.`);
  return { IPAddress: ip };
}

function internal(write: Write, request: Request, user: string) {
  const { store, place } = write;
  const subnetwork = requireSubnetwork(
    store,
    request.subnetwork
      ? referenceKey("resource.subnetwork", request.subnetwork, place.project)
      : defaultSubnetwork(place.project, regionOf(place)),
  );
  const network = request.network && referenceKey("resource.network", request.network, place.project);
  if (network && network !== subnetwork.network)
    throw invalid("resource.subnetwork", subnetwork.key, `The subnetwork is not of the network '${network}'.`);
  const wanted = wantedIp(write, request);
  const ip =
    wanted === undefined ? freeInternalIp(store, subnetwork) : claimInternalIp(store, subnetwork, wanted, user);
  return { IPAddress: ip, network: subnetwork.network, subnetwork: subnetwork.key };
}

const ipField = "resource.IPAddress";

/** The IP that a request names, directly or by a reserved address's link. */
function wantedIp({ store, place }: Write, { IPAddress }: Request): string | undefined {
  if (!IPAddress?.includes("/")) return IPAddress || undefined;
  const key = referenceKey(ipField, IPAddress, place.project);
  const address = store.addresses.get(key);
  if (address === undefined) throw notFound(key);
  return address.address;
}

/** Rules may share an IP as long as their ports differ: then the other rule counts as the user itself. */
function userFor({ store }: Write, request: Request, user: string, ip: string): string {
  const ports = (rule: { ports?: string[] | undefined; portRange?: string | undefined }) =>
    rule.ports ?? [rule.portRange ?? "all"];
  const others = externalIpUsers(store, ip);
  const [other] = others;
  const rule = other === undefined ? undefined : store.forwardingRules.get(other);
  if (others.length !== 1 || rule === undefined) return user;
  return ports(rule).some((port) => ports(request).includes(port)) ? user : rule.key;
}
