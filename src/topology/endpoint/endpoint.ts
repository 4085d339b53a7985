import type { ClusterSpec, ReplicaSpec } from "../../cluster/cluster-spec.ts";
import type { View } from "../resource.ts";
import { type Address, type LoadBalanced, loadBalanced } from "./load-balanced.ts";
import { loadBalancerParts } from "./load-balancer-parts.ts";
import type { EndpointPart, Server } from "./part.ts";
import { type SelfClosing, selfClosing } from "./self-closing.ts";

/** How clients reach the API, at one moment: what there is of it, and where it leads. Each kind keeps its own. */
export type EndpointState = LoadBalanced | SelfClosing;
export type EndpointKind = EndpointState["kind"];
/** The state that endpoints of a kind have. Kinds may share one. */
export type StateOf<Kind extends EndpointKind, State extends EndpointState = EndpointState> = State extends unknown
  ? Kind extends State["kind"]
    ? State
    : never
  : never;

/** What people are shown of an endpoint, whatever its kind. */
export interface EndpointPicture {
  /** Replicas that a load balancer may send traffic to. */
  readonly backends: readonly string[];
  readonly address: Address;
  /** What divides clients among the backends, in words. */
  readonly balancer: string;
  /** Whether there is a load balancer, without the IP. */
  readonly idle: boolean;
}

/** What checks of projects, reports and the local cloud must know of a kind, so that none of them keeps a list of kinds. */
export interface EndpointTraits {
  /** Whether it has a static external IP, which the internet reaches if the firewall lets it in. */
  readonly externalAddress: boolean;
  /** The scheme of the load balancer that it creates on GCE. null: it creates none, and replicas that are closed refuse traffic. */
  readonly scheme: "EXTERNAL" | "INTERNAL" | null;
  /** Whether replicas pass its address on among themselves. They need rights for that. */
  readonly floats: boolean;
}

/** What a kind of endpoint is: what a file asks for, what Terraform's state holds, what people see. */
export interface EndpointShape<State extends EndpointState> {
  readonly traits: EndpointTraits;
  /** The endpoint at rest that a cluster spec asks for. `replicas` are in the file's order. */
  desired(wanted: Extract<ClusterSpec["endpoint"], { kind: State["kind"] }>, replicas: readonly ReplicaSpec[]): State;
  /** What the state holds of it; undefined where that without which it cannot be is missing. */
  observe(view: View, cluster: string): State | undefined;
  /** Settings that only resources show. Absent: none. */
  settings?(view: View): Readonly<Record<string, unknown>>;
  /** What the state holds of it where no replica has come into being yet. */
  observeBegun(view: View, cluster: string): State;
  /** Whether a creation whose first replica is in this zone can go on from what an interrupted one has made of it. */
  serves(begun: State, wanted: State, zone: string): boolean;
  /** The same without anything but what keeps its address. */
  bare(endpoint: State): State;
  /** The same, ready for replicas in these zones too. */
  extend(endpoint: State, zones: readonly string[]): State;
  /** The zones that it is ready in: a replica may be in each. */
  zones(endpoint: State): readonly string[];
  /** The resources that it may have with these replicas, each after those that it needs. */
  parts(cluster: string, region: string, servers: readonly Server[]): readonly EndpointPart<State>[];
  /** All that may be there of it, known or not, where this is known and that was wanted. */
  everything(known: State, wanted: State): State;
  picture(endpoint: State, servers: readonly Server[]): EndpointPicture;
}

const balanced = (kind: LoadBalanced["kind"]) => ({ ...loadBalanced(kind), parts: loadBalancerParts });

const shapes = {
  external: { ...balanced("external"), traits: { externalAddress: true, scheme: "EXTERNAL", floats: false } },
  internal: { ...balanced("internal"), traits: { externalAddress: false, scheme: "INTERNAL", floats: false } },
  unmanaged: { ...selfClosing("unmanaged"), traits: { externalAddress: false, scheme: null, floats: false } },
  virtualIp: { ...selfClosing("virtualIp"), traits: { externalAddress: false, scheme: null, floats: true } },
} satisfies { [Kind in EndpointKind]: EndpointShape<StateOf<Kind>> };

/** The shape of endpoints of this kind. It takes states of this kind only. */
export function endpointShape(kind: EndpointKind): EndpointShape<EndpointState> {
  return shapes[kind];
}

/** What an endpoint says of itself by its kind. */
export function endpointTraits({ kind }: { readonly kind: EndpointKind }): EndpointTraits {
  return shapes[kind].traits;
}

/** What people are shown of a topology's endpoint. */
export function endpointPicture(topology: {
  readonly endpoint: EndpointState;
  readonly replicas: readonly Server[];
}): EndpointPicture {
  const { endpoint, replicas } = topology;
  return endpointShape(endpoint.kind).picture(endpoint, replicas);
}
