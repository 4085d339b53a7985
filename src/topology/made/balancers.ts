import { gceName } from "../names.ts";
import { type Attributes, baseName } from "../resource.ts";
import { sorted } from "../sorted.ts";
import { describedAs, isNodeOf, type Located, located } from "./located.ts";

/** One of the resources that the load balancers of Services consist of. */
export interface BalancerPart extends Located {
  /** As `namespace/name`; undefined where Services share it, or it does not say. */
  readonly service?: string | undefined;
}

/** What the API lists. Health checks cost nothing, and are known by what refers to them. */
type Lists = Readonly<
  Record<
    "firewalls" | "forwardingRules" | "addresses" | "targetPools" | "backendServices" | "instanceGroups",
    readonly Attributes[]
  >
>;

/** What the controller makes of a Service's UID. */
const balancerName = /\ba[0-9a-f]{31}\b/;

const nameOf = (resource: Attributes) => resource.text("name");
const balancerOf = (resource: Attributes) => balancerName.exec(nameOf(resource))?.[0] ?? [];

/**
 * What the cluster's controller has made, in an order in which it can be deleted. It sets no labels, and a forwarding rule does not say
 * whose it is. So a load balancer is the cluster's if its firewall rule or its backends lead to the cluster's nodes: one that was made
 * or deleted in part may have only one of them.
 */
export function balancersIn(cluster: string, lists: Lists): readonly BalancerPart[] {
  const [group, check] = [`k8s-ig--${cluster}`, `k8s-${cluster}-node`];
  const isControllers = (each: Attributes) =>
    balancerName.test(nameOf(each)) ||
    [`${check}-hc`, `${check}-http-hc`].includes(nameOf(each)) ||
    nameOf(each).startsWith(`k8s-${cluster}-internal-`);
  const leadsToNodes = (each: Attributes) =>
    each.texts("targetTags").includes(gceName.workerTag(cluster)) ||
    each.texts("healthChecks").map(baseName).includes(check) ||
    each.texts("instances").some((link) => isNodeOf(cluster, baseName(link))) ||
    each.blocks("backends").some((backend) => baseName(backend.text("group")) === group);
  const backends = [...lists.targetPools, ...lists.backendServices];
  const sure = [...lists.firewalls, ...backends].filter(isControllers).filter(leadsToNodes);
  // Internal ones may share a backend service.
  const rules = lists.forwardingRules.filter((rule) =>
    sure.map(nameOf).includes(baseName(rule.text("backendService"))),
  );
  const names = new Set([...sure, ...rules].flatMap(balancerOf));
  const isOurs = (each: Attributes) => sure.includes(each) || names.has(nameOf(each));
  const checks = sorted(backends.filter(isOurs).flatMap((each) => each.texts("healthChecks")));
  return [
    ...[...lists.forwardingRules, ...lists.addresses, ...backends].filter(isOurs).flatMap(partOf),
    ...checks.flatMap((link) => located(link) ?? []),
    ...lists.instanceGroups.filter((each) => nameOf(each) === group).flatMap(partOf),
    // Last, so that the rest is found again as long as it is there.
    ...lists.firewalls.filter(isOurs).flatMap(partOf),
  ];
}

/** Addresses that some cluster's controller has reserved and not used, but for those that are `known` to be this one's. */
export function strayAddresses(
  addresses: readonly Attributes[],
  known: readonly BalancerPart[],
): readonly BalancerPart[] {
  return addresses
    .filter((each) => balancerName.test(nameOf(each)) && each.text("status") === "RESERVED")
    .filter((each) => !known.some(({ name }) => name === nameOf(each)))
    .flatMap(partOf);
}

function partOf(resource: Attributes): BalancerPart[] {
  const at = located(resource.text("selfLink"));
  return at === undefined ? [] : [{ ...at, service: describedAs(resource.text("description"), "service-name") }];
}

/** Whose they are, for people: the Services, or else their own names. */
export function balancerWords(parts: readonly BalancerPart[]): string {
  const services = parts.flatMap(({ service }) => service ?? []);
  return sorted(services.length > 0 ? services : parts.map(({ name }) => name)).join(", ");
}
