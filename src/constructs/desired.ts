import { addOnManifests } from "../addons/addons.ts";
import { balancerRefusal } from "../addons/no-balancers/no-balancers.ts";
import { startupScript } from "../bootstrap/startup-script.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { withMonitoringChart } from "../monitoring/stack.ts";
import { agentOf } from "../topology/agent.ts";
import { desiredTopology } from "../topology/desired.ts";
import type { Topology } from "../topology/topology.ts";
import { noBalancers, withAddOn } from "../topology/workloads/add-ons.ts";

/** The topology that a cluster spec asks for, at rest, with instances that run this version's startup script. */
export function desiredControlPlane(spec: ClusterSpec): Topology {
  return desiredTopology(withMonitoringChart(spec), startupScript(), addOnManifests(spec));
}

/**
 * Returns the topology for one plain `terraform apply`. Unless the cluster is `existing`, its instances may write and read the
 * cluster's secrets: the first one stores the keys, and the others wait for them and join.
 */
export function standaloneControlPlane(spec: ClusterSpec, existing: boolean): Topology {
  const atRest = desiredControlPlane(spec);
  return existing ? atRest : { ...atRest, secretAccess: "handover" };
}

/** The topology whose replicas delete all Services of type LoadBalancer, and let nobody make new ones. */
export function refusingBalancers(topology: Topology): Topology {
  return { ...topology, replicas: topology.replicas.map((each) => withAddOn(each, noBalancers, balancerRefusal)) };
}

/** Returns the hash of this release's agent. */
export function ownAgent(): string | undefined {
  return agentOf(startupScript());
}
