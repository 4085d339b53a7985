import type { ClusterSpec, ReplicaSpec } from "../cluster-spec.ts";
import type { Problem } from "../problem.ts";
import { defaultNodeName, defaultReplicaName } from "../replica-name.ts";
import { nodesPath, replicasPath } from "../rules/rule.ts";
import type { Path } from "../yaml/source.ts";
import { nodeCountProblem, replicaCountProblem } from "./count-problem.ts";

/** A list of instances that an edit changes. */
export interface EditedList {
  /** What one of them is. */
  readonly noun: "replica" | "etcd node";
  /** What selects this list in quorate remove. */
  readonly asked: string;
  readonly path: Path;
  /** undefined where the cluster has no such instances. */
  of(spec: ClusterSpec): readonly ReplicaSpec[] | undefined;
  /** The spec with these instances instead. */
  with(spec: ClusterSpec, instances: readonly ReplicaSpec[]): ClusterSpec;
  /** Whether each runs a member of etcd, and so has a data disk. */
  votes(spec: ClusterSpec): boolean;
  defaultName(cluster: string, zone: string): string;
  /** What is wrong with the number of them that an edit would leave; undefined when nothing is. */
  countProblem(spec: ClusterSpec, count: number): Problem | undefined;
}

/** By the word that labels begin with. */
export const editedLists = {
  replica: {
    noun: "replica",
    asked: "without --etcd",
    path: replicasPath,
    of: ({ controlPlane }) => controlPlane.replicas,
    with: (spec, replicas) => ({ ...spec, controlPlane: { ...spec.controlPlane, replicas } }),
    votes: ({ etcd }) => !("nodes" in etcd),
    defaultName: defaultReplicaName,
    countProblem: replicaCountProblem,
  },
  etcd: {
    noun: "etcd node",
    asked: "with --etcd",
    path: nodesPath,
    of: ({ etcd }) => ("nodes" in etcd ? etcd.nodes : undefined),
    with: (spec, nodes) => ("nodes" in spec.etcd ? { ...spec, etcd: { ...spec.etcd, nodes } } : spec),
    votes: () => true,
    defaultName: defaultNodeName,
    countProblem: nodeCountProblem,
  },
} as const satisfies Record<string, EditedList>;

/** Which list an edit is about. */
export type ListName = keyof typeof editedLists;
