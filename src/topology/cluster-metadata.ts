import * as z from "zod";
import { endpoint } from "../cluster/file/endpoint/endpoint.ts";
import { network } from "../cluster/file/network.ts";
import { logicalId, metadataKey, resourceType } from "./names.ts";
import { type Resource, View } from "./resource.ts";

/** What each section of the cluster file announces to replicas, beside the cluster's name. */
interface ClusterMetadata {
  readonly name: string;
  readonly network: z.output<typeof network.metadata>;
  readonly endpoint: WithoutAddress<z.output<typeof endpoint.metadata>>;
}

/** Of each kind of endpoint. */
type WithoutAddress<Metadata> = Metadata extends unknown ? Omit<Metadata, "address"> : never;

/** The value as it is written: this one schema prints it and reads it. */
const written = z.object({ name: z.string(), endpoint: endpoint.metadata, ...network.metadata.shape });

/**
 * Of the settings, those that a replica needs to know of its cluster, as the metadata value under `metadataKey.cluster`.
 * `address` is the endpoint's IP, or whatever stands for it until it is known.
 */
export function printClusterMetadata({ name, network, endpoint }: ClusterMetadata, address: string): string {
  return JSON.stringify(written.parse({ ...network, name, endpoint: { ...endpoint, address } }));
}

/** Reads what `printClusterMetadata` wrote; undefined when it is something else. */
export function parseClusterMetadata(text: string): ClusterMetadata | undefined {
  const read = readClusterMetadata(text);
  if (read === undefined) return undefined;
  const { name, endpoint, ...network } = read;
  const { address: _, ...settings } = endpoint;
  return { name, network, endpoint: settings };
}

/** The value with every key that it would have if it were written now; undefined when it is something else. */
export function readClusterMetadata(text: string): z.output<typeof written> | undefined {
  try {
    return written.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}

/** The endpoint's second address, inside the network; undefined where there is none. */
export function internalAddress(resources: readonly Resource[]): string | undefined {
  return new View(resources).get(resourceType.address, logicalId.internalEndpoint)?.text("address");
}

/**
 * Where the API is reached, from the metadata of any instance, which has it for every kind of endpoint; undefined where none
 * has it.
 */
export function apiEndpoint(resources: readonly Resource[]): z.output<typeof endpoint.metadata> | undefined {
  const metadata = new View(resources)
    .ofType(resourceType.instance)
    .map(([, instance]) => readClusterMetadata(instance.map("metadata").text(metadataKey.cluster))?.endpoint);
  return metadata.find((endpoint) => endpoint !== undefined);
}
