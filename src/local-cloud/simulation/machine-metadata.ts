import * as z from "zod";
import { readClusterMetadata } from "../../topology/cluster-metadata.ts";
import { endpointTraits } from "../../topology/endpoint/endpoint.ts";
import { metadataKey } from "../../topology/names.ts";
import { addOnNames } from "../../topology/workloads/add-ons.ts";
import { chartNames } from "../../topology/workloads/charts.ts";
import type { Machine } from "../driver.ts";

const clusterMetadata = z.looseObject({ name: z.string().min(1) });
const names = z.array(z.string()).default([]);
const membersMetadata = z.looseObject({ remove: names, draining: names });

/** The name of the cluster that an instance belongs to; null if its metadata names none. */
export function clusterName(machine: Machine): string | null {
  const parsed = clusterMetadata.safeParse(json(machine.metadata[metadataKey.cluster]));
  return parsed.success ? parsed.data.name : null;
}

/** Names that an instance's certificate must have. */
export function extraSans(machine: Machine): readonly string[] {
  const internalAddress = machine.metadata[metadataKey.internalAddress];
  const names = endpointOf(machine)?.extraSans ?? [];
  return internalAddress === undefined ? names : [...names, internalAddress];
}

/** The address that an instance must pass on with the others; undefined where there is none. */
export function virtualIp(machine: Machine): string | undefined {
  const endpoint = endpointOf(machine);
  return endpoint !== undefined && endpointTraits(endpoint).floats ? endpoint.address : undefined;
}

/** What an instance is for, as the metadata value `quorate-role` says. */
export interface Role {
  /** Whether it begins a cluster, or joins one. */
  readonly begins: boolean;
  readonly votes: boolean;
  readonly serves: boolean;
}

/** The role of an instance; undefined for one that is unknown here. */
export function roleOf({ metadata }: Machine): Role | undefined {
  const [, node, way] = /^(etcd-)?(init|join)$/.exec(metadata[metadataKey.role] ?? "") ?? [];
  if (way === undefined) return undefined;
  return { begins: way === "init", votes: metadata[metadataKey.etcdServers] === undefined, serves: node === undefined };
}

/** The pool whose node an instance is; undefined for any other instance. */
export function poolOf({ metadata }: Machine): string | undefined {
  return metadata[metadataKey.role] === "worker" ? metadata[metadataKey.pool] : undefined;
}

/** Hosts where the API server of an instance finds etcd; undefined where that runs beside it. */
export function etcdServers({ metadata }: Machine): readonly string[] | undefined {
  const parsed = z.array(z.string()).safeParse(json(metadata[metadataKey.etcdServers]));
  return parsed.success ? parsed.data : undefined;
}

/** Add-ons that an instance must keep in the cluster. */
export function addOns({ metadata }: Machine): readonly string[] {
  const addOns = metadata[metadataKey.addOns];
  return addOns === undefined ? [] : addOnNames({ addOns });
}

/** Charts that an instance must keep in the cluster. */
export function charts({ metadata }: Machine): readonly string[] {
  return chartNames([{ charts: metadata[metadataKey.charts] ?? "{}" }]);
}

/** Names that, according to an instance's metadata, may not be members any more. */
export function namedForRemoval(machine: Machine): readonly string[] {
  const parsed = membersMetadata.safeParse(json(machine.metadata[metadataKey.members]));
  return parsed.success ? parsed.data.remove : [];
}

/** Groups of nodes that an instance must take all pods from. */
export function drainedGroups(machine: Machine): readonly string[] {
  const parsed = membersMetadata.safeParse(json(machine.metadata[metadataKey.members]));
  return parsed.success ? parsed.data.draining : [];
}

/**
 * Whether a load balancer sends to an instance: GCE's, or one that nobody commands. That one is taken to know every replica, and
 * leaves those out that refuse its health checks.
 */
export function isBalanced(machine: Machine): boolean {
  const endpoint = endpointOf(machine);
  const closesItself = endpoint !== undefined && endpointTraits(endpoint).scheme === null;
  return closesItself ? machine.metadata[metadataKey.closed] !== "true" : machine.loadBalanced;
}

function endpointOf({ metadata }: Machine) {
  return readClusterMetadata(metadata[metadataKey.cluster] ?? "")?.endpoint;
}

function json(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? "null");
  } catch {
    return null;
  }
}
