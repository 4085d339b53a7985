import type { Diagnostic } from "../cluster/diagnostic.ts";
import type { Topology } from "../topology/topology.ts";
import type { ResourceChange } from "./resource-change.ts";

/** What somebody asks or accepts beyond the topology that the cluster spec describes. */
export type ChangeRequest =
  | {
      readonly kind: "none";
      /** Restarting a voter of a cluster of one or two is an outage; without this it is refused (R12). */
      readonly acceptOutage?: boolean;
    }
  | {
      /** Remove this replica with its data, and create a new one under its name as the spec says (A5). */
      readonly kind: "replace";
      readonly replica: string;
      /** Also if the replica is the unfinished new one of a replacement: then that one is deleted. */
      readonly again?: boolean;
      readonly acceptOutage?: boolean;
    }
  | Deletion;

export interface Deletion {
  readonly kind: "delete-cluster";
  /** Also delete the disks of PersistentVolumes. */
  readonly withVolumes?: boolean;
  /** Do not have the load balancers of Services deleted, and so do not wait for their controller. */
  readonly keepBalancers?: boolean;
}

/** What a deletion does about the things that add-ons have made. */
export interface Clearance {
  /** The topology whose replicas delete the Services' load balancers, and whose those are, for people. Absent: they stay. */
  readonly balancers?: { readonly after: Topology; readonly whose: string };
  /** The deletion of each volume that goes. */
  readonly volumes: readonly ResourceChange[];
  /** What stays, or is not known. */
  readonly diagnostics: readonly Diagnostic[];
}

/** Whether the whole cluster is to be deleted. */
export function deletesCluster(request: ChangeRequest | undefined): request is Deletion {
  return request?.kind === "delete-cluster";
}

/** The replica that is to be replaced; undefined where none is. */
export function toReplace(request: ChangeRequest | undefined): string | undefined {
  return request?.kind === "replace" ? request.replica : undefined;
}
