import * as z from "zod";
import type { Violation } from "../violation.ts";
import { type Cidr, overlap, parseCidr } from "./cidr.ts";
import { cidr, ipAddress, named } from "./fields.ts";
import { networkName } from "./names.ts";
import type { Section, SectionRule } from "./section.ts";
import { alsoPlanned, plannedKeys, refusals } from "./value-refusal.ts";

const defaultPods = "10.244.0.0/16";
const defaultServices = "10.96.0.0/12";
/** A range for pods that suits every network of Google's and the default service range. */
const goodPods = "10.64.0.0/14";
/** Where Google puts the subnetworks of auto-mode networks, also in regions that do not exist yet. */
const autoMode = { first: 10 * 2 ** 24 + 128 * 2 ** 16, size: 2 ** 23, prefix: 9 };

const schema = z
  .strictObject({
    name: named(networkName, { title: "Network", description: "VPC network, by its short name." }).default("default"),
    subnetwork: named(networkName, {
      title: "Subnetwork",
      description: "Subnetwork of the region; by default it has the network's name, as in auto-mode networks.",
    }).optional(),
    podCidr: cidr({ title: "Pod range", description: "IPv4 range that pods get addresses from, /8 to /21." }).default(
      defaultPods,
    ),
    serviceCidr: cidr({
      title: "Service range",
      description: "IPv4 range that services get addresses from, /12 to /28; it may not overlap the pod range.",
    }).default(defaultServices),
    egress: z
      .enum(["managedNat", "existingNat"])
      .meta({
        title: "Egress",
        description: "How replicas reach the internet: through a Cloud NAT of the cluster's own, or through yours.",
      })
      .register(refusals, alsoPlanned(["externalIps"], "managedNat or existingNat"))
      .default("managedNat"),
    natIps: z
      .array(ipAddress({ title: "NAT address", description: "External IPv4 address of your NAT." }))
      .default([])
      .meta({
        title: "NAT addresses",
        description:
          "With egress: existingNat, the addresses of that NAT. The API is open to them, because nodes reach it from there.",
      }),
  })
  .meta({ title: "Network", description: "The cluster's VPC network and IP ranges." })
  .register(plannedKeys, {
    hostProject: "Remove it, and use a network of the cluster's own project: a Shared VPC cannot be used yet",
  })
  .prefault({});

type Rule = SectionRule<z.output<typeof schema>>;

/** Every instance takes a /24 of the pod range; the API server reads at most 2^20 services, kubeadm wants 16. */
const sizes = [
  { key: "podCidr", least: 8, most: 21 },
  { key: "serviceCidr", least: 12, most: 28 },
] as const;

/** Pod and service ranges have a size that Kubernetes can work with. */
const rangeSizes: Rule = (network) =>
  sizes.flatMap(({ key, least, most }): Violation[] => {
    const prefix = parseCidr(network[key] ?? "")?.prefix;
    if (prefix === undefined || (prefix >= least && prefix <= most)) return [];
    const message = `A /${prefix} is too ${prefix < least ? "large" : "small"} for ${key}`;
    const remedy = `Choose a range from /${least} to /${most}`;
    return [{ path: [key], problem: { code: "Q039", message, remedy } }];
  });

/** Returns how many nodes get a /24 of the pod range; undefined if the range is not valid. */
export function nodeCapacity(network?: {
  readonly podCidr?: string | undefined;
}): { range: string; nodes: number } | undefined {
  const range = network?.podCidr ?? "";
  const size = parseCidr(range)?.size;
  return size === undefined || size < 2048 ? undefined : { range, nodes: size / 256 };
}

/** Addresses that kernels do not route to pods or services. Link-local services work, as long as they hide no metadata server. */
const reserved = [
  { range: "0.0.0.0/8", use: "unspecified addresses" },
  { range: "127.0.0.0/8", use: "loopback" },
  { range: "169.254.169.254/32", use: "the metadata server" },
  { range: "169.254.0.0/16", use: "link-local addresses", only: "podCidr" },
  { range: "224.0.0.0/4", use: "multicast" },
];

const rangesRoutable: Rule = (network) =>
  sizes.flatMap(({ key, least }): Violation[] => {
    const own = parseCidr(network[key] ?? "");
    if (own === undefined || own.prefix < least) return [];
    const hit = reserved.find(({ range, only = key }) => only === key && overlap(own, parseCidr(range) as Cidr));
    if (hit === undefined) return [];
    const message = `${network[key]} overlaps ${hit.range}, which is reserved for ${hit.use}`;
    const remedy = `Choose a private range, such as ${key === "podCidr" ? goodPods : defaultServices}`;
    return [{ path: [key], problem: { code: "Q104", message, remedy } }];
  });

/** Pods and services have no address in common. */
const rangesApart: Rule = ({ podCidr, serviceCidr }) => {
  const pods = parseCidr(podCidr ?? "");
  const services = parseCidr(serviceCidr ?? "");
  if (pods === undefined || services === undefined || !overlap(pods, services)) return [];
  const message = `The service range ${serviceCidr} overlaps the pod range ${podCidr}`;
  const remedy = `Choose ranges that do not overlap, such as ${goodPods} and ${defaultServices}`;
  const path = [serviceCidr === defaultServices ? "podCidr" : "serviceCidr"];
  return [{ path, problem: { code: "Q036", message, remedy } }];
};

/**
 * In an auto-mode network, pods and services stay away from the subnetworks. Says nothing about the default range, which
 * clusters that exist cannot change.
 */
const besideSubnetworks: Rule = ({ name, ...ranges }) => {
  if (name !== "default") return [];
  return (["podCidr", "serviceCidr"] as const).flatMap((key): Violation[] => {
    const range = ranges[key] ?? "";
    const parsed = parseCidr(range);
    if (range === defaultPods || parsed === undefined || !overlap(parsed, autoMode)) return [];
    const message = `${range} overlaps 10.128.0.0/9, which the default network uses for its current and future subnetworks`;
    const remedy = `For a new cluster, choose a range outside of it, such as ${goodPods}. A cluster that exists keeps its range`;
    return [{ path: [key], problem: { code: "Q093", message, remedy } }];
  });
};

/** The addresses of a NAT of one's own are known, because nodes reach the API from there; and there are none without it. */
const natIpsOfOwnNat: Rule = ({ egress, natIps }) => {
  if (egress === "managedNat" && natIps !== undefined && natIps.length > 0) {
    const message = "natIps is only for an existing NAT, but egress is managedNat";
    const remedy = "Write egress: existingNat, or remove natIps: the cluster's own NAT may reach the API anyway";
    return [{ path: ["natIps"], problem: { code: "Q091", message, remedy } }];
  }
  if (egress !== "existingNat" || natIps === undefined || natIps.length > 0) return [];
  const message = "Nodes reach the API through your NAT, but the file does not name its addresses";
  const remedy = "List them in natIps: the API is then open to them";
  return [{ path: ["egress"], problem: { code: "Q092", message, remedy } }];
};

/** The cluster's VPC network and IP ranges. */
export const network = {
  schema,
  rules: [rangeSizes, rangesRoutable, rangesApart, besideSubnetworks, natIpsOfOwnNat],
  metadata: z.object({ podCidr: z.string(), serviceCidr: z.string() }),
} satisfies Section<typeof schema>;
