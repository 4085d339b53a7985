import { isDeepStrictEqual } from "node:util";
import type { ReplicaHealth } from "../plan/health.ts";
import { endpointPicture } from "../topology/endpoint/endpoint.ts";
import { allInstances, instanceNames } from "../topology/fleet.ts";
import type { Instance, Topology } from "../topology/topology.ts";
import type { Sign } from "./sign.ts";

/** A replica as a picture shows it. */
export interface ReplicaMark {
  readonly name: string;
  /** How it differs from the topology beside this one. */
  readonly sign: Sign;
  readonly member: boolean;
  readonly backend: boolean;
  readonly holdsAddress: boolean;
  /** Absent where nobody has asked the replica. */
  readonly health?: ReplicaHealth | undefined;
}

/** The replicas of one zone, in the topology's order. */
export interface ZoneColumn {
  readonly zone: string;
  readonly replicas: readonly ReplicaMark[];
}

/** What a replica does in its cluster, in words. */
export const replicaRoles = [
  ["member", "etcd member"],
  ["backend", "backend"],
  ["holdsAddress", "holds the IP"],
] as const satisfies readonly (readonly [keyof ReplicaMark, string])[];

/** What a picture says below the endpoint and below the zones, where there is something. */
export const zoneNotes = {
  idle: "load balancer built, without the IP",
  orphans: "without an instance:",
} as const;

/** A replica that is removed and created again under its name is another one on each side. */
export function markReplaced(
  replica: ReplicaMark,
  side: "before" | "after",
  replaced: ReadonlySet<string>,
): ReplicaMark {
  return replaced.has(replica.name) ? { ...replica, sign: side === "before" ? "-" : "+" } : replica;
}

/** The zones of all the topologies together, sorted: the columns of a picture that compares them. */
export function zonesOf(...topologies: readonly (Topology | null)[]): readonly string[] {
  const replicas = topologies.flatMap((topology) => (topology === null ? [] : allInstances(topology)));
  return [...new Set(replicas.map((replica) => replica.zone))].sort();
}

/**
 * One column per zone. `other` is the topology to compare with, or undefined to compare with none; `side` tells which
 * of the two `topology` is: replicas that only the earlier one has are destroyed, those of the later one created.
 */
export function zoneColumns(
  topology: Topology | null,
  zones: readonly string[],
  other?: Topology | null,
  side: "before" | "after" = "after",
): readonly ZoneColumn[] {
  const replicas = topology === null ? [] : allInstances(topology);
  const endpoint = topology && endpointPicture(topology);
  return zones.map((zone) => ({
    zone,
    replicas: replicas
      .filter((replica) => replica.zone === zone)
      .map((replica) => ({
        name: replica.name,
        sign: other === undefined ? " " : signBeside(replica, other, side),
        member: topology?.members.includes(replica.name) ?? false,
        backend: endpoint?.backends.includes(replica.name) ?? false,
        holdsAddress: endpoint?.address.on === "replica" && endpoint.address.name === replica.name,
      })),
  }));
}

/** etcd members, disks and addresses whose instance is gone, in words; empty if there are none. */
export function orphanPhrases(topology: Topology): readonly string[] {
  const instances = instanceNames(topology);
  const names = [...topology.members, ...topology.orphans.map((each) => each.name)];
  return [...new Set(names.filter((name) => !instances.includes(name)))].sort().map((name) => {
    const orphan = topology.orphans.find((each) => each.name === name);
    const parts = [
      topology.members.includes(name) ? "etcd member" : "",
      orphan?.etcdDisk === undefined ? "" : "data disk",
      orphan?.address === true ? "reserved address" : "",
    ].filter((part) => part !== "");
    return parts.length === 0 ? name : `${name} (${parts.join(", ")})`;
  });
}

/** Where clients of the endpoint arrive: "prod-b", "load balancer → prod-b, prod-c", "no replica has the IP". */
export function endpointPhrase(topology: Topology): string {
  const { address, balancer, backends } = endpointPicture(topology);
  switch (address.on) {
    case "replica":
      return address.name;
    case "loadBalancer":
      return `${balancer} → ${backends.length === 0 ? "no backend" : backends.join(", ")}`;
    case "none":
      return "no replica has the IP";
  }
}

function signBeside(replica: Instance, other: Topology | null, side: "before" | "after"): Sign {
  const match = other === null ? undefined : allInstances(other).find((each) => each.name === replica.name);
  if (match === undefined) return side === "before" ? "-" : "+";
  return side === "after" && !isDeepStrictEqual(match, replica) ? "~" : " ";
}
