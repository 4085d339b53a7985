import type { Clock } from "./clock.ts";
import type { ClusterFact } from "./facts.ts";
import type { DriverEvent } from "./journal.ts";
import type { CloudNetwork } from "./network-view.ts";
import type { Reply, Request } from "./request.ts";
import type { SecretCall } from "./secrets/secret-api.ts";

/** A disk of an instance. */
export interface MachineDisk {
  /** GCE's numeric ID. */
  readonly id: string;
  readonly deviceName: string;
  readonly sizeGb: number;
  readonly boot: boolean;
}

/** What a driver sees of an instance. */
export interface Machine {
  /** GCE's numeric ID: another instance of the same name has another one. */
  readonly id: string;
  readonly project: string;
  readonly zone: string;
  readonly name: string;
  readonly machineType: string;
  readonly running: boolean;
  readonly metadata: Readonly<Record<string, string>>;
  /** Email address; null without a service account. */
  readonly serviceAccount: string | null;
  /** ID of the first disk that is not the boot disk; null when there is none. */
  readonly dataDisk: string | null;
  readonly disks: readonly MachineDisk[];
  readonly internalIp: string;
  /** The address of its access config; null without one. */
  readonly externalIp: string | null;
  /** Further addresses that lead to it. */
  readonly aliasIps: readonly string[];
  readonly tags: readonly string[];
  /** Whether a backend service sends traffic to it. */
  readonly loadBalanced: boolean;
}

/** What a driver may do in the cloud. */
export interface DriverHost {
  readonly clock: Clock;
  machines(): readonly Machine[];
  /** Addresses, firewall rules and load balancers as they are now. */
  network(): CloudNetwork;
  /** Whether the disk or the snapshot with that ID still exists. */
  diskExists(id: string): boolean;
  /** The IDs of snapshots and of the disks that were made from them, each with the ID of its source. */
  copies(): readonly (readonly [id: string, source: string])[];
  /** An instance's guest attributes, by `namespace/key`. */
  guestAttributes(machine: Machine): Readonly<Record<string, string>>;
  /** Counts a query of the instance's guest attributes. Returns false if it is over Google's rate limit. */
  admitQuery(machine: Machine, kind: "read" | "write"): boolean;
  /** Writes a guest attribute of an instance, at `namespace/key`. */
  writeGuestAttribute(machine: Machine, path: string, value: string): void;
  /** Writes a line to the instance's first serial port. */
  writeSerial(machine: Machine, line: string): void;
  /** The first version of a secret, read as the instance's service account. Throws CloudError: 403, 404. */
  readSecret(machine: Machine, secret: string): string;
  /** Adds a version to a secret as the instance's service account. Throws CloudError: 403, 404. */
  addSecretVersion(machine: Machine, secret: string, value: string): void;
  /** Answers a call of Secret Manager, made as the instance's service account. Throws CloudError. */
  callSecrets(machine: Machine, call: SecretCall): Reply;
  /** The same for one of Compute Engine. */
  callCompute(machine: Machine, request: Request): Reply;
  /** The same for one of Cloud Storage. A call that lacks a permission stays out of the journal: agents repeat it. */
  callStorage(machine: Machine, request: Request): Reply;
  /** Answers a pod that exchanges a token of its cluster, or calls with what it got for one. Throws CloudError. */
  callFederated(request: Request): Reply;
  /** Lets the managed group of the instance with that ID make it again, under its name: it fails its health check. */
  repair(id: string): void;
  /** Puts into the journal what has just happened, and keeps the driver's state. */
  record(event: DriverEvent): void;
}

/**
 * Brings instances to life. It is notified of everything that happens to instances after it has happened; calls never
 * overlap. `Machine` values are as of the call.
 */
export interface Driver {
  /**
   * How long a second of Google's time takes here, in seconds. The period of reports, the rate limit of guest attributes
   * and the pace of Quorate's reads all shrink by it.
   */
  readonly timeScale: number;
  created(machine: Machine): void;
  deleted(machine: Machine): void;
  started(machine: Machine): void;
  stopped(machine: Machine): void;
  metadataChanged(machine: Machine): void;
  /** The instance became, or is no longer, load-balanced. */
  membershipChanged(machine: Machine): void;
  /** Anything may have changed: addresses, firewall rules, load balancers, disks. Called last. */
  changed(): void;
  /** Ends the instance's processes; the instance itself goes on. */
  kill(machine: Machine): void;
  /** True if the instance passes the health check of the forwarding rule. Takes the IDs of both. */
  isHealthy(balancer: string, instance: string): boolean;
  /** What is known about etcd in each cluster, right now. */
  clusters(): readonly ClusterFact[];
  /** What `DriverFactory` gets as `saved` after a restart of the local cloud: plain data. */
  snapshot(): unknown;
  stop(): void | Promise<void>;
}

/** Makes a driver. `saved` is what `snapshot` gave before a restart, and undefined in a new cloud. */
export type DriverFactory = (host: DriverHost, saved: unknown) => Driver;
