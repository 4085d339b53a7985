import { cloudName } from "../../adapters/cloud-name.ts";
import type { ClusterSpec } from "../../cluster/cluster-spec.ts";
import type { ClusterFacts } from "../../report/terminal/cluster-facts.ts";
import { apiEndpoint, internalAddress } from "../../topology/cluster-metadata.ts";
import type { Topology } from "../../topology/topology.ts";
import type { Storage } from "../../workflow/ports.ts";
import { storedResources } from "../../workflow/stored-resources.ts";

/** Where a cluster is, what runs there and how to go on. `path` is its file, as a command names it. */
export async function clusterFacts(
  spec: ClusterSpec,
  topology: Topology,
  storage: Storage,
  path: string,
): Promise<ClusterFacts> {
  const { name: cloud, isLocal } = cloudName(process.env);
  // What has been done is shown even if the state cannot be read just now.
  const resources = await storedResources(storage).catch(() => []);
  return {
    topology,
    endpoint: apiEndpoint(resources),
    internalAddress: internalAddress(resources),
    project: spec.project,
    region: spec.region,
    cloud,
    // In a local cloud, replicas are simulated unless somebody wants them real: then there is no API to connect to.
    next: isLocal ? `quorate status ${path}` : `quorate kubeconfig ${path} > kubeconfig`,
  };
}
