import type { Diagnostic } from "../cluster/diagnostic.ts";
import type { BackupSource } from "../topology/restore/record.ts";
import { isVacant } from "../topology/restore/remains.ts";
import type { StatusReport } from "../topology/status-report.ts";
import type { Topology } from "../topology/topology.ts";
import type { ResourceChange } from "./resource-change.ts";

/** What somebody asks or accepts beyond the topology that the cluster spec describes. */
export type ChangeRequest =
  | ({ readonly kind: "none" } & Intentions)
  | ({
      /** Remove this replica with its data, and create a new one under its name as the spec says (A5). */
      readonly kind: "replace";
      readonly replica: string;
      /** Also if the replica is the unfinished new one of a replacement: then that one is deleted. */
      readonly again?: boolean;
    } & Intentions)
  | RestoreRequest
  | Defragmentation
  | Deletion;

/** What a cluster file says about changes, and no topology holds. */
interface Intentions {
  /** Restarting a voter of a cluster of one or two is an outage; without this it is refused (R12). */
  readonly acceptOutage?: boolean;
  /** The version of etcd that the file names. Without one, members keep theirs. */
  readonly etcdVersion?: string | undefined;
}

/** Give back the unused space of etcd's database on each member (C6). */
export interface Defragmentation extends Intentions {
  readonly kind: "defragment";
}

/** Start the cluster again from a backup or from a member's data (C4, C5). */
export type RestoreRequest = (
  | {
      readonly kind: "restore";
      /** The backup's ID. Absent: the newest. */
      readonly backup?: string | undefined;
    }
  | Recovery
) & {
  /** Start again, even if an interrupted restore could be finished. */
  readonly again?: boolean;
  /** Withdraw an interrupted restore that has deleted nothing yet. */
  readonly cancel?: boolean;
} & Intentions;

export interface Recovery {
  readonly kind: "recover";
  /** The member whose data to keep. Absent: the newest data, which may be a backup. */
  readonly from?: string | undefined;
}

/** What is known of the data that a restore or a recovery could start from. */
export interface Evidence {
  readonly reports: ReadonlyMap<string, StatusReport>;
  /** The requested backup, or else the newest. */
  readonly backup?: {
    readonly source: BackupSource;
    readonly kubernetesVersion: string;
    readonly etcdVersion: string;
    /** They apply only if it is restored. */
    readonly warnings?: readonly Diagnostic[];
  };
  /** In milliseconds since the epoch. An older backup is of an earlier cluster with the same name. */
  readonly keysCreatedAt?: number | undefined;
  readonly warnings: readonly Diagnostic[];
}

export interface Deletion {
  readonly kind: "delete-cluster";
  /** Also delete the disks of PersistentVolumes. */
  readonly withVolumes?: boolean;
  /** Do not have the load balancers of Services deleted, and so do not wait for their controller. */
  readonly keepBalancers?: boolean;
  /** Also delete the keys, without which the backups cannot be restored. */
  readonly withKeys?: boolean;
}

/** What a deletion does about the things that add-ons have made. */
export interface Clearance {
  /** The topology whose replicas delete the Services' load balancers, and whose those are, for people. Absent: they stay. */
  readonly balancers?: { readonly after: Topology; readonly whose: string };
  /** What is left if the keys stay. Absent: they are deleted. */
  readonly keys?: Topology;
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

/** True if a restore or a recovery is requested. */
export function restoresCluster(request: ChangeRequest | undefined): request is RestoreRequest {
  return request?.kind === "restore" || request?.kind === "recover";
}

/** True if the request asks for the restore that is under way. One that has lost all its new instances cannot continue. */
export function continuesRestore(observed: Topology, request: RestoreRequest): boolean {
  const { restore } = observed;
  if (restore === undefined || request.again || (restore.stage === "growing" && isVacant(observed))) return false;
  const { source } = restore;
  if (request.kind === "restore") return source.kind === "backup" && (request.backup ?? source.id) === source.id;
  return request.from === undefined || (source.kind === "member" && source.name === request.from);
}
