import type { EndpointKind, EndpointState, StateOf } from "../../topology/endpoint/endpoint.ts";
import type { LoadBalanced } from "../../topology/endpoint/load-balanced.ts";
import type { SelfClosing } from "../../topology/endpoint/self-closing.ts";
import type { Topology } from "../../topology/topology.ts";
import type { Construct, ITerraformDependable } from "../cdktf/cdktf.ts";
import { LoadBalancedResources } from "./load-balanced.ts";
import type { Server } from "./load-balancer.ts";
import { UnmanagedResources } from "./unmanaged.ts";
import { VirtualIpResources } from "./virtual-ip.ts";

/** What a kind of endpoint is made of on GCE. To construct one makes what does not depend on any other resource. */
export interface EndpointResources {
  /** What clients reach, an IP or a name, or a reference to it. */
  readonly address: string;
  /** Ranges from which health checks come, and from which replicas reach the endpoint, beside their NAT's. */
  readonly sources: readonly string[];
  /** Makes what instances depend on. */
  prepare(): void;
  /** What has to exist before an instance in this zone boots. */
  dependencies(zone: string): ITerraformDependable[];
  /** Whether this replica holds what another one may have to give up before. */
  holds(replica: string): boolean;
  /** The external IPs of a replica's network interface. */
  accessConfig(replica: string): { readonly natIp: string; readonly networkTier: string }[];
  /** What a replica's metadata says about it, beside the cluster's settings. Absent: nothing. */
  metadata?(replica: string): Readonly<Record<string, string>>;
  /** Attributes of instances that these change themselves: Terraform leaves them alone. Absent: none. */
  readonly changedByReplicas?: readonly string[];
  /** Makes what depends on the instances, given by replica. `serviceAccount`: the replicas'. */
  connect(servers: ReadonlyMap<string, Server>, serviceAccount: string): void;
}

interface Kind<State extends EndpointState> {
  make(scope: Construct, topology: Topology<State>): EndpointResources;
}

const loadBalanced: Kind<LoadBalanced> = { make: (scope, topology) => new LoadBalancedResources(scope, topology) };

const unmanaged: Kind<SelfClosing> = { make: (_, topology) => new UnmanagedResources(topology) };

const virtualIp: Kind<SelfClosing> = { make: (scope, topology) => new VirtualIpResources(scope, topology) };

const kinds = { external: loadBalanced, internal: loadBalanced, unmanaged, virtualIp } satisfies {
  [K in EndpointKind]: Kind<StateOf<K>>;
};

/** The resources of a topology's endpoint. */
export function endpointResources(scope: Construct, topology: Topology): EndpointResources {
  const kind: Kind<EndpointState> = kinds[topology.endpoint.kind];
  return kind.make(scope, topology);
}
