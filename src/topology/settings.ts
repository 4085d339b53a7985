import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { parseClusterMetadata, readClusterMetadata } from "./cluster-metadata.ts";
import { endpointShape } from "./endpoint/endpoint.ts";
import { logicalId, metadataKey, resourceType } from "./names.ts";
import { type Attributes, baseName, type View } from "./resource.ts";
import { sorted } from "./sorted.ts";

/**
 * What is the same for every replica of a cluster and becomes a resource attribute. CIDR lists are sorted and hold no
 * value twice, because Terraform's sets forget their order.
 */
export interface ClusterSettings extends Pick<ClusterSpec, "name" | "project" | "region" | "network"> {
  readonly endpoint: EndpointSettings;
  /** The ranges that may reach the metrics port, the pods' among them. Absent: it has no firewall rule. */
  readonly metricsCidrs?: readonly string[];
}

/** Of each kind of endpoint. What the file says of the load balancer is in the topology itself. */
type EndpointSettings<Wanted = ClusterSpec["endpoint"]> = Wanted extends unknown ? Omit<Wanted, "loadBalancer"> : never;

/** The settings that a cluster spec asks for. */
export function desiredSettings({ name, project, region, network, endpoint, addons }: ClusterSpec): ClusterSettings {
  const { loadBalancer: _, ...settings }: ClusterSpec["endpoint"] & { loadBalancer?: unknown } = endpoint;
  const lists = { allowedCidrs: sorted(endpoint.allowedCidrs), extraSans: sorted(endpoint.extraSans) };
  const natIps = sorted(network.natIps);
  const metrics = addons.monitoring && { metricsCidrs: sorted([network.podCidr, ...addons.monitoring.allowedCidrs]) };
  return { name, project, region, network: { ...network, natIps }, endpoint: { ...settings, ...lists }, ...metrics };
}

/**
 * The settings that resources show: their attributes, and the first instance's metadata; undefined without either. Where
 * the rule that lets clients in was deleted, no range is allowed: the plan's next step creates the rule again.
 */
export function observeSettings(view: View, instances: [string, Attributes][]): ClusterSettings | undefined {
  const [, instance] = instances[0] ?? [];
  const metadata = parseClusterMetadata(instance?.map("metadata").text(metadataKey.cluster) ?? "");
  if (instance === undefined || metadata === undefined) return undefined;
  const nic = instance.block("network_interface");
  const managed = view.has(resourceType.router, logicalId.nat);
  return {
    name: metadata.name,
    project: instance.text("project"),
    region: regionOf(baseName(instance.text("zone"))),
    network: {
      name: baseName(nic.text("network")),
      subnetwork: baseName(nic.text("subnetwork")),
      ...metadata.network,
      egress: managed ? "managedNat" : "existingNat",
      natIps: managed ? [] : observeNatIps(view, instance),
    },
    endpoint: {
      ...metadata.endpoint,
      ...endpointShape(metadata.endpoint.kind).settings?.(view),
      ...observeLists(view, instances),
    } as EndpointSettings,
    ...observeMetrics(view),
  };
}

function observeMetrics(view: View): Pick<ClusterSettings, "metricsCidrs"> {
  const rule = view.get(resourceType.firewall, logicalId.metrics);
  return rule === undefined ? {} : { metricsCidrs: sorted(rule.texts("source_ranges")) };
}

/**
 * The ranges that may reach the API, and the names for which certificates are valid. What is announced to replicas counts when all of
 * them know it; some kinds of endpoints tell them the ranges, too.
 */
function observeLists(view: View, instances: [string, Attributes][]) {
  const announced = instances.flatMap(
    ([, instance]) => readClusterMetadata(instance.map("metadata").text(metadataKey.cluster))?.endpoint ?? [],
  );
  const open = view.get(resourceType.firewall, logicalId.api)?.texts("source_ranges") ?? [];
  const isKnown = (range: string) =>
    announced.every((endpoint) => !("allowedCidrs" in endpoint) || endpoint.allowedCidrs.includes(range));
  const names = announced[0]?.extraSans ?? [];
  return {
    allowedCidrs: sorted(open.filter(isKnown)),
    extraSans: sorted(names.filter((name) => announced.every(({ extraSans }) => extraSans.includes(name)))),
  };
}

/**
 * The addresses of a NAT that is not the cluster's: of the single ones that may reach the API as replicas do, those that are not
 * its own. The endpoint's is in the instance's metadata even if somebody has deleted the address.
 */
function observeNatIps(view: View, instance: Attributes): string[] {
  const endpoint = readClusterMetadata(instance.map("metadata").text(metadataKey.cluster))?.endpoint.address;
  const own = [endpoint, ...view.ofType(resourceType.address).map(([, address]) => address.text("address"))];
  const sources = view.get(resourceType.firewall, logicalId.apiInternal)?.texts("source_ranges") ?? [];
  const single = sources.filter((range) => range.endsWith("/32")).map((range) => range.replace("/32", ""));
  return sorted(single.filter((address) => !own.includes(address)));
}

/**
 * The settings that resources show where there is no instance yet: those by which they would have to be replaced or deleted.
 * All others are the wanted ones.
 */
export function begunSettings(view: View, wanted: ClusterSettings): ClusterSettings {
  const region = view.get(resourceType.address, logicalId.endpoint)?.text("region");
  const network = view.get(resourceType.firewall, logicalId.api)?.text("network");
  const [internal] = view.named(resourceType.address, "replica");
  const subnetwork = internal?.[1].text("subnetwork");
  return {
    ...wanted,
    ...observeMetrics(view),
    region: region ? baseName(region) : wanted.region,
    network: {
      ...wanted.network,
      name: network ? baseName(network) : wanted.network.name,
      subnetwork: subnetwork ? baseName(subnetwork) : wanted.network.subnetwork,
      egress: view.has(resourceType.router, logicalId.nat) ? "managedNat" : wanted.network.egress,
    },
  };
}

/** The settings without those that come and go while a cluster lives. */
export function lasting(settings: ClusterSettings): ClusterSettings {
  return { ...settings, endpoint: { ...settings.endpoint, allowedCidrs: [], extraSans: [] } };
}

/** Whether the endpoint has a second address, inside the cluster's network. */
export function hasInternalAddress({ endpoint }: { readonly endpoint: EndpointSettings }): boolean {
  return "internalAddress" in endpoint && endpoint.internalAddress;
}

/** Who may reach the API from outside: the clients that are listed, and nodes behind a NAT that is not the cluster's. */
export function clientRanges({ endpoint, network }: ClusterSettings): readonly string[] {
  return [...endpoint.allowedCidrs, ...network.natIps.map((address) => `${address}/32`)];
}

/** GCE calls a zone by its region and a letter. */
function regionOf(zone: string): string {
  return zone.slice(0, zone.lastIndexOf("-"));
}

/** Fields of the file that may change on a cluster that exists. Every other setting is fixed when it is created. */
const changeable: readonly string[] = [
  ...["spec.network.egress", "spec.network.natIps", "spec.metricsCidrs"],
  ...["spec.endpoint.allowedCidrs", "spec.endpoint.extraSans", "spec.endpoint.internalAddress"],
];

/** The settings that cannot change on a cluster that exists, by their fields in the file. */
export function fixedSettings({ name, ...spec }: ClusterSettings): ReadonlyMap<string, unknown> {
  return new Map([["metadata.name", name], ...fixedFields(spec, "spec")]);
}

function fixedFields(values: object, path: string): [string, unknown][] {
  return Object.entries(values).flatMap(([key, value]): [string, unknown][] => {
    const field = `${path}.${key}`;
    if (changeable.includes(field)) return [];
    return typeof value === "object" ? fixedFields(value, field) : [[field, value]];
  });
}
