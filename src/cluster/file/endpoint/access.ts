import * as z from "zod";
import type { Problem } from "../../problem.ts";
import { parseCidr } from "../cidr.ts";
import { cidr, text, whole } from "../fields.ts";
import { hostProblem } from "../host.ts";
import { internetShare } from "../ranges.ts";
import type { SectionRule } from "../section.ts";

/** Ports that a replica needs for itself: SSH, etcd's clients and peers, the kubelet, controller-manager, scheduler. */
const takenPorts = [22, 2379, 2380, 2381, 10248, 10249, 10250, 10256, 10257, 10259];

/** What is wrong with the endpoint's port; undefined when nothing is. */
function portProblem(port: number): Problem | undefined {
  const remedy = "Choose a port from 1 to 65535, such as 6443 or 443";
  if (port < 1 || port > 65535) return { code: "Q038", message: `${port} is not a port`, remedy };
  if (!takenPorts.includes(port)) return undefined;
  return { code: "Q038", message: `Port ${port} is already used by another program on every replica`, remedy };
}

const fields = {
  port: whole(portProblem, {
    title: "Port",
    description: "Port of the API.",
    minimum: 1,
    maximum: 65535,
    not: { enum: takenPorts },
  }).default(6443),
  extraSans: z
    .array(
      text(hostProblem, { title: "Name", description: "DNS name or IPv4 address.", examples: ["api.example.com"] }),
    )
    .default([])
    .meta({
      title: "Extra SANs",
      description:
        "Additional subject alternative names for the API servers' certificates, such as your DNS name for the API.",
    }),
};

/** Addresses that are nobody's on the internet (RFC 1918). */
export const privateRanges = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"];

const range = cidr({ title: "Allowed range", description: "IPv4 range that may reach the API." });

const ranges = (description: string) => z.array(range).meta({ title: "Allowed ranges", description, minItems: 1 });

/** Who may reach the API. `usual` are those that may where the file names none. */
function allowedCidrs(usual: readonly string[], description: string) {
  return ranges(description).default([...usual]);
}

type Rule = SectionRule<{ readonly allowedCidrs: readonly string[] }>;

/** Somebody must be allowed, or everybody would be. */
const somebody: Rule = ({ allowedCidrs: allowed }) => {
  if (allowed === undefined || allowed.length > 0) return [];
  const message =
    "An empty list would open the API to the whole internet: GCE applies a firewall rule without ranges to every address";
  return [
    { path: ["allowedCidrs"], problem: { code: "Q037", message, remedy: "List the ranges that may reach the API" } },
  ];
};

/** The port is none of those that a program of this kind of endpoint has on every replica. */
function free(taken: readonly number[], program: string): SectionRule<{ readonly port: number }> {
  return ({ port }) => {
    if (port === undefined || !taken.includes(port)) return [];
    const message = `Port ${port} is used by ${program} on every replica`;
    return [{ path: ["port"], problem: { code: "Q038", message, remedy: "Choose another one, such as 6443 or 443" } }];
  };
}

/** More of the internet than this is nobody's own network: a few large companies have one 256th of it. */
const mostOfInternet = 0.01;

/** Whether ranges let in so much of the internet that they protect nothing, by one short prefix or by several together. */
export function isOpen(ranges: readonly string[]): boolean {
  return internetShare(ranges) > mostOfInternet;
}

/** The allowed ranges are not much of the internet. */
const exposure: Rule = ({ allowedCidrs: allowed }) => {
  if (allowed === undefined || allowed.length === 0) return [];
  const ranges = allowed.filter((range) => range !== undefined);
  if (!isOpen(ranges)) return [];
  const sizes = allowed.map((range) => parseCidr(range ?? "")?.size ?? 0);
  const message = `${partOfInternet(ranges)} may reach the API`;
  const remedy = "List only the ranges that need it, such as 203.0.113.0/24";
  return [{ path: ["allowedCidrs", sizes.indexOf(Math.max(...sizes))], problem: { code: "Q049", message, remedy } }];
};

/** "The whole internet", "50 % of the internet". */
function partOfInternet(ranges: readonly string[]): string {
  const share = internetShare(ranges);
  return share === 1 ? "The whole internet" : `${Math.min(99, Math.round(share * 100))} % of the internet`;
}

/** Where the API is reached and by whom, which every kind of endpoint has: keys, rules about them, and what is in instances' metadata. */
export const access = {
  fields,
  allowedCidrs,
  requiredCidrs: ranges,
  rules: { somebody, free, exposure },
  metadata: { address: z.string(), port: z.number(), extraSans: z.array(z.string()).readonly().default([]) },
};
