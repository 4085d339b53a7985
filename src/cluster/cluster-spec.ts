import type * as z from "zod";
import { type ClusterFile, clusterFile } from "./cluster-file.ts";
import { defaultNodeName, defaultReplicaName } from "./replica-name.ts";

/** A cluster file with nothing left to look up: what is inherited or named after something else is filled in. */
export const clusterSpec = clusterFile.transform(specOf);

/**
 * A cluster file, parsed, checked and with every default filled in. Its shape is the file's (`spec` and
 * `metadata.name`), so that a reader of one knows the other.
 */
export type ClusterSpec = Fixed<z.output<typeof clusterSpec>> & {
  /** The values of each chart as YAML 1.2 reads them. Absent if the file has no ambiguous value. */
  readonly yaml12Values?: readonly unknown[];
};

/** One replica, with what it inherits from `controlPlane` filled in. The first one initialises a new cluster. */
export type ReplicaSpec = ClusterSpec["controlPlane"]["replicas"][number];

/** Every instance that a spec asks for, with its place in the file. */
export function instanceSpecs({ controlPlane, etcd }: ClusterSpec) {
  const at = (list: readonly string[]) => (spec: ReplicaSpec, index: number) => ({ spec, path: [...list, index] });
  return [
    ...controlPlane.replicas.map(at(["spec", "controlPlane", "replicas"])),
    ...("nodes" in etcd ? etcd.nodes : []).map(at(["spec", "etcd", "nodes"])),
  ];
}

/** The instances that run members of etcd. */
export function voterSpecs({ controlPlane, etcd }: ClusterSpec): readonly ReplicaSpec[] {
  return "nodes" in etcd ? etcd.nodes : controlPlane.replicas;
}

/** Where Terraform's state lives: under `quorate/<project>/<name>` in a bucket, or below a local directory. */
export type Backend = ClusterSpec["terraform"]["backend"];

/** A cluster file as one writes it: what has a default may be left out. Nothing has checked it yet. */
export type ClusterDocument = Fixed<z.input<typeof clusterFile>>;

type Fixed<T> = T extends object ? { readonly [K in keyof T]: Fixed<T[K]> } : T;

function specOf({ metadata, spec }: ClusterFile) {
  const { name, subnetwork = name, ...network } = spec.network;
  const { machineType, replicas, ...controlPlane } = spec.controlPlane;
  return {
    name: metadata.name,
    ...spec,
    network: { name, subnetwork, ...network },
    controlPlane: {
      ...controlPlane,
      replicas: replicas.map((replica) => ({
        ...replica,
        name: replica.name ?? defaultReplicaName(metadata.name, replica.zone),
        machineType: replica.machineType ?? machineType,
      })),
    },
    etcd: etcdOf(metadata.name, spec.etcd),
  };
}

function etcdOf(cluster: string, etcd: ClusterFile["spec"]["etcd"]) {
  if (etcd.topology === "stacked") return etcd;
  const { machineType, nodes, ...others } = etcd;
  return {
    ...others,
    nodes: nodes.map((node) => ({
      ...node,
      name: node.name ?? defaultNodeName(cluster, node.zone),
      machineType: node.machineType ?? machineType,
    })),
  };
}
