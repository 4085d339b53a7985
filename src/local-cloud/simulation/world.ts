import type { Versions } from "../../topology/upgrade/versions.ts";
import type { DriverHost, Machine } from "../driver.ts";
import type { ClusterFact } from "../facts.ts";
import type { DriverEvent } from "../journal.ts";
import { type Alive, type Etcd, hasQuorum, learners, type Member, noCluster, voters } from "./etcd.ts";
import { clusterName, etcdServers, roleOf } from "./machine-metadata.ts";

/** The agent that runs on a simulated instance. */
export interface SimulatedAgent {
  /** Absent for a legacy agent, which stays until the instance boots. */
  readonly hash?: string | undefined;
  /** Fields of the report that a legacy agent does not have. */
  readonly lacks?: readonly string[];
  /** The update that is under way, and when it began. */
  readonly trial?: { readonly hash: string; readonly since: number };
  readonly failed?: string;
}

/** What the simulation knows about one instance. Times are milliseconds since the Unix epoch. */
export interface SimulatedReplica {
  readonly phase: "off" | "booting" | "waiting" | "running" | "restarting" | "halted" | "killed";
  /** When it entered its phase. */
  readonly since: number;
  readonly sequence: number;
  readonly reportedAt: number;
  /** Since when no traffic is sent to it; null while it is load-balanced. */
  readonly idleSince: number | null;
  /** What it said last about why it waits. */
  readonly waitsFor: string;
  /** The etcd nodes that its API server was started with, as metadata has them. */
  readonly startedWith?: string | undefined;
  readonly agent?: SimulatedAgent;
  /** The versions that it runs, and since when it has been downloading others. */
  readonly versions?: Versions;
  readonly downloadingSince?: number;
  /** The round of defragmentation in its metadata, and whether it has acted on that since it booted. */
  readonly defragmentation?: { readonly round: number; readonly begun: boolean };
}

/** What a disk holds: the member whose data it is, or a replica that has joined without one. */
export interface MemberData {
  readonly cluster: string;
  readonly memberId: string | null;
  /** The ID of the instance that has written it. Absent in what earlier releases have stored. */
  readonly instance?: string;
}

/** Everything that the simulation remembers: plain data. */
export interface SimulationState {
  /** By instance ID. */
  readonly replicas: Readonly<Record<string, SimulatedReplica>>;
  /** By `project/cluster`. */
  readonly clusters: Readonly<Record<string, Etcd>>;
  /** By disk ID; by instance ID where there is no data disk. */
  readonly data: Readonly<Record<string, MemberData>>;
  /** Disks, as in `data`, of instances that have begun to initialise a cluster. */
  readonly begun?: readonly string[];
}

/** What the simulation remembers, and what it can see and say through its host. */
export class World {
  readonly host: DriverHost;
  readonly replicas: Map<string, SimulatedReplica>;
  readonly clusters: Map<string, Etcd>;
  readonly data: Map<string, MemberData>;
  readonly begun: Set<string>;
  /** When a cluster's virtual IP was last asked for, and who had it: an instance's ID, or nobody. Forgotten after a restart. */
  readonly asked = new Map<string, { readonly waitsFor: string; readonly at: number }>();
  /** IDs of the nodes that are drained. Forgotten after a restart. */
  readonly drainedNodes = new Set<string>();
  /** Since when a cluster's leader has not known that it is to be removed. Forgotten after a restart. */
  readonly outdatedLeaders = new Map<string, number>();

  constructor(host: DriverHost, saved: SimulationState | undefined) {
    this.host = host;
    this.replicas = new Map(Object.entries(saved?.replicas ?? {}));
    this.clusters = new Map(Object.entries(saved?.clusters ?? {}));
    this.data = new Map(Object.entries(saved?.data ?? {}));
    this.begun = new Set(saved?.begun);
  }

  snapshot(): SimulationState {
    const { replicas, clusters, data, begun } = this;
    return {
      replicas: Object.fromEntries(replicas),
      clusters: Object.fromEntries(clusters),
      data: Object.fromEntries(data),
      begun: [...begun],
    };
  }

  now(): number {
    return this.host.clock.now();
  }

  /** The instances that belong to clusters. */
  machines(): readonly Machine[] {
    return this.host.machines().filter((machine) => this.replicas.has(machine.id));
  }

  keyOf(machine: Machine): string {
    return `${machine.project}/${clusterName(machine)}`;
  }

  etcd(key: string): Etcd {
    return this.clusters.get(key) ?? noCluster;
  }

  dataOf(machine: Machine): MemberData | undefined {
    return this.data.get(diskOf(machine));
  }

  /** Whether the instance's etcd and API server run. */
  lives(machine: Machine): boolean {
    return machine.running && this.replicas.get(machine.id)?.phase === "running";
  }

  /** IDs of the cluster's members whose processes live. */
  alive(key: string): Alive {
    const held = this.machines()
      .filter((machine) => this.lives(machine))
      .map((machine) => this.dataOf(machine));
    return new Set(held.flatMap((data) => (data?.cluster === key && data.memberId ? [data.memberId] : [])));
  }

  /** Whether an instance's API server has an etcd that answers: one beside it, or one that it knows. */
  reachesEtcd(machine: Machine): boolean {
    const key = this.keyOf(machine);
    const alive = this.alive(key);
    if (!hasQuorum(this.etcd(key), alive)) return false;
    const known = etcdServers(machine);
    if (known === undefined) return true;
    const nodes = this.machines().filter((node) => known.includes(`${node.name}.${node.zone}`) && this.lives(node));
    return nodes.some((node) => voters(this.etcd(key)).some(({ id }) => id === this.dataOf(node)?.memberId));
  }

  /** What etcd looks like in each cluster of which an instance or a data disk is left. */
  clusterFacts(): readonly ClusterFact[] {
    const machines = this.host.machines();
    const exists = (key: string) =>
      machines.some((machine) => this.keyOf(machine) === key) ||
      [...this.data].some(([disk, data]) => data.cluster === key && this.host.diskExists(disk));
    return [...this.clusters]
      .filter(([key]) => exists(key))
      .map(([key, etcd]) => {
        const [project = "", name = ""] = key.split("/");
        const alive = this.alive(key);
        const aliveVoters = names(voters(etcd).filter((member) => alive.has(member.id)));
        const servers = machines.filter((machine) => this.keyOf(machine) === key && this.serves(machine));
        return {
          project,
          name,
          voters: names(voters(etcd)),
          learners: names(learners(etcd)),
          aliveVoters,
          servers: names(servers),
        };
      });
  }

  /** Whether the instance's API server answers: one beside a member of etcd does from when that votes. */
  serves(machine: Machine): boolean {
    const role = roleOf(machine);
    if (!this.lives(machine) || role?.serves !== true || !this.reachesEtcd(machine)) return false;
    const memberId = this.dataOf(machine)?.memberId;
    return !role.votes || voters(this.etcd(this.keyOf(machine))).some(({ id }) => id === memberId);
  }

  enter(machine: Machine, phase: SimulatedReplica["phase"]): void {
    const replica = this.replicas.get(machine.id);
    if (replica !== undefined) this.replicas.set(machine.id, { ...replica, phase, since: this.now() });
  }

  record(machine: Machine, event: DriverEvent["event"], detail?: string): void {
    this.recordMember(this.keyOf(machine), event, machine.name, detail);
  }

  recordMember(key: string, event: DriverEvent["event"], subject: string, detail?: string): void {
    const [project = "", cluster = ""] = key.split("/");
    this.host.record({ event, project, cluster, subject, ...(detail ? { detail } : {}) });
  }
}

/** What a member's data is filed under. */
export function diskOf(machine: Machine): string {
  return machine.dataDisk ?? machine.id;
}

function names(named: readonly Pick<Member, "name">[]): readonly string[] {
  return named.map(({ name }) => name).sort();
}
