import { allInstances } from "../topology/fleet.ts";
import type { Disk, Topology } from "../topology/topology.ts";

/** Machines that are alike: one instance, or the nodes of a pool in one zone. */
export interface Machines {
  /** The instance's name, or the pool's. */
  readonly name: string;
  readonly isPool: boolean;
  readonly zone: string;
  readonly machineType: string;
  readonly disks: readonly Disk[];
  /** Of an autoscaled pool: the minimum. */
  readonly count: number;
  readonly autoscaled?: boolean;
  readonly spot?: boolean;
  readonly stopped?: boolean;
}

/** Returns the instances of a topology, and its pools by zone. */
export function machinesOf(topology: Topology | null): readonly Machines[] {
  if (topology === null) return [];
  const instances = allInstances(topology).map(({ name, zone, machineType, bootDisk, etcdDisk, running }): Machines => {
    const disks = etcdDisk ? [bootDisk, etcdDisk] : [bootDisk];
    return { name, isPool: false, zone, machineType, disks, count: 1, stopped: !running };
  });
  const pools = (topology.pools ?? []).flatMap(({ name, nodes, maxNodes, machineType, bootDisk, spot = false }) =>
    Object.entries(nodes).map(([zone, count]): Machines => {
      return { name, isPool: true, zone, machineType, disks: [bootDisk], count, autoscaled: !!maxNodes, spot };
    }),
  );
  return [...instances, ...pools];
}

/** Returns the key of a machine type in `Answers.machineTypes`. */
export function placeOf({ zone, machineType }: Pick<Machines, "zone" | "machineType">): string {
  return `${zone}/${machineType}`;
}

/** True if both stand for the same instance or group, whatever its size and type. */
export function isSame(a: Machines, b: Machines): boolean {
  return a.name === b.name && a.isPool === b.isPool && a.zone === b.zone;
}
