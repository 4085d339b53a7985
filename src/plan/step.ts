import type { Diagnostic } from "../cluster/diagnostic.ts";
import type { Topology } from "../topology/topology.ts";
import type { ZoneLoss } from "../topology/zone-loss.ts";
import type { Gate } from "./gate.ts";

/** What others than the planner must know of a kind of step. Nothing of it is written into a plan. */
export interface StepTraits {
  /** Adds its subject to a cluster that exists. */
  readonly adds?: true;
  /** Deletes its subject, or what is left of it. */
  readonly deletes?: true;
  /** Stops its subject and starts it again, or only starts it: what was seen of it before says nothing any more. */
  readonly restarts?: true;
  /**
   * Needs the membership to be announced to every replica before it begins: it waits for a removal, which those who do
   * not know of it would hold up; or it moves the endpoint's IP, and nothing else may be done while nobody holds it (R6);
   * or it waits until nodes are drained, by whichever replica has the turn.
   */
  readonly announcesFirst?: true;
  /**
   * Is applied to the resources that it names and to no others: what is missing beside them is for the next step to make.
   */
  readonly targets?: true;
  /** Changes no topology, but sets back what was changed outside Quorate: its changes are what Terraform has found. */
  readonly reverts?: true;
  /** Changes no topology, but imports volumes and deletes them: its changes are what the API has listed. */
  readonly deletesVolumes?: true;
  /** Takes all pods from nodes, which the agents on replicas must be able to do. */
  readonly drainsNodes?: true;
  /** Deletes the pool that is its subject. */
  readonly deletesPool?: true;
  /** Ends the whole cluster or starts it again: the gates that protect a running cluster do not apply. */
  readonly wholeCluster?: true;
  /** Replaces the agent of its subject, an instance or a pool's group, and restarts nothing else. */
  readonly updatesAgent?: true;
  /** Has only the gates of its proposal: NOSPACE prevents the handover of leadership that other restarts wait for. */
  readonly ownGates?: true;
  /** Pauses its subject's member of etcd, and restarts nothing. */
  readonly defragments?: true;
  /** Its title belongs in a plan's headline: neither the number of replicas nor their names show what it does. */
  readonly inHeadline?: true;
}

/** The kinds of steps, in the order in which the plan's public schema names them. */
export const stepKinds = {
  create: {},
  "create-replicas": {},
  "create-etcd-nodes": {},
  "revoke-secret-writer": {},
  "add-replica": { adds: true },
  "add-etcd-node": { adds: true },
  "attach-backend": {},
  "attach-backends": {},
  "drain-backend": {},
  "remove-member": {},
  "retire-replica": {},
  "delete-replica": { deletes: true, announcesFirst: true },
  "delete-etcd-node": { deletes: true, announcesFirst: true },
  "build-balancer": {},
  "remove-balancer": {},
  "move-address": { announcesFirst: true },
  "update-settings": { inHeadline: true },
  "update-replica": { restarts: true },
  "update-etcd-node": { restarts: true },
  "mark-for-replacement": {},
  "delete-balancers": {},
  "delete-cluster": { wholeCluster: true },
  "delete-volumes": { deletesVolumes: true },
  "clear-creation": { deletes: true, targets: true },
  "revert-drift": { reverts: true, inHeadline: true },
  "add-pool": { inHeadline: true },
  "update-pool": { announcesFirst: true, inHeadline: true },
  "delete-pool": { deletesPool: true, announcesFirst: true, inHeadline: true },
  "drain-pool": { drainsNodes: true },
  "begin-restore": { wholeCluster: true },
  fence: { wholeCluster: true },
  seed: { wholeCluster: true },
  "accept-restore": { wholeCluster: true },
  "finish-restore": { wholeCluster: true },
  "update-agent": { updatesAgent: true },
  "update-kubelet": {},
  defragment: { defragments: true },
  "raise-quota": { restarts: true, ownGates: true },
} satisfies Record<string, StepTraits>;

export type StepKind = keyof typeof stepKinds;

/** What a step says of itself by its kind. */
export function traits({ kind }: Pick<Step, "kind">): StepTraits {
  return stepKinds[kind];
}

/** etcd's arithmetic at one end of a step. `healthy` is null where nobody looked (an offline plan). */
export interface EtcdState {
  readonly voters: number;
  readonly quorum: number;
  readonly tolerates: number;
  readonly healthy: number | null;
}

/** What clients of the API endpoint notice: nothing, seconds, or an outage as long as the step. */
export interface EndpointEffect {
  readonly interruption: "none" | "brief" | "outage";
  readonly reason: string;
}

/** The way from one topology to the next; the unit of apply. */
export interface Step {
  /** Counts from 1 within its plan. */
  readonly id: number;
  readonly kind: StepKind;
  /** A replica's name, or the cluster's if the step is about all of it. */
  readonly subject: string;
  readonly title: string;
  /** null if the cluster does not exist. */
  readonly before: Topology | null;
  readonly after: Topology | null;
  readonly etcd: { readonly before: EtcdState; readonly after: EtcdState };
  readonly endpoint: EndpointEffect;
  readonly gates: readonly Gate[];
}

/** How the cluster stands when a plan is through. */
export interface Verdict {
  readonly voters: number;
  readonly quorum: number;
  readonly tolerates: number;
  /** For each zone with an instance: what losing all of that zone does. */
  readonly zoneLoss: ZoneLoss;
}

/** What the planner answers: the steps, or the errors that forbid them (then there are no steps). */
export interface ChangePlan {
  readonly cluster: string;
  readonly steps: readonly Step[];
  /** null when the cluster is gone at the end. */
  readonly verdict: Verdict | null;
  readonly diagnostics: readonly Diagnostic[];
}
