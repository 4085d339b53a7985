import type { ClusterAccess } from "../../adapters/cluster-access.ts";
import { type ClusterFile, specOf } from "../../adapters/cluster-files.ts";
import type { ClusterSpec } from "../../cluster/cluster-spec.ts";
import { isUserError } from "../../cluster/user-error.ts";
import { ownAgent } from "../../constructs/desired.ts";
import { healthOf } from "../../probe/health.ts";
import type { Snapshot, Watch } from "../../probe/watch.ts";
import type { ClusterStatus } from "../../report/json/status-document.ts";
import { clusterStatus, unseenStatus } from "../../report/status/cluster-status.ts";
import { apiEndpoint } from "../../topology/cluster-metadata.ts";
import { allInstances } from "../../topology/fleet.ts";
import type { Topology } from "../../topology/topology.ts";
import { existingCluster } from "../../workflow/existing-cluster.ts";
import { lockStatus } from "../../workflow/lock/lock-status.ts";
import type { Clock, Cloud, Storage } from "../../workflow/ports.ts";
import { watchReports } from "../../workflow/read-reports.ts";
import { findDisaster } from "../../workflow/restore/find-disaster.ts";
import { storedResources } from "../../workflow/stored-resources.ts";

/** Agents report every ten seconds, and a report counts only after the next one. */
const firstLookMs = 20_000;

/** A cluster as it is, and its topology unless there is none or it could not be read. */
export interface Looked {
  readonly status: ClusterStatus;
  readonly topology: Topology | undefined;
  readonly reports?: Snapshot;
}

/** Looks at one cluster, as often as it is asked to. Only reads. */
export class ClusterLook {
  readonly #file: string;
  readonly #spec: ClusterSpec;
  readonly #storage: Storage;
  readonly #cloud: Cloud;
  readonly #watch: Watch;
  readonly #clock: Clock;
  #withinMs = firstLookMs;

  constructor(file: ClusterFile, access: Pick<ClusterAccess, "storage" | "cloud">, clock: Clock) {
    this.#file = file.file;
    this.#spec = specOf(file);
    this.#storage = access.storage(this.#spec);
    this.#cloud = access.cloud(this.#spec);
    this.#watch = watchReports(this.#cloud, clock);
    this.#clock = clock;
  }

  /** The first look waits until all replicas have reported, or until a live one would have. */
  async look(): Promise<Looked> {
    const subject = { file: this.#file, spec: this.#spec };
    try {
      const topology = await existingCluster(this.#storage, this.#spec, this.#file);
      const reports = await this.#watch.waitForReports(allInstances(topology), this.#withinMs, async (ms) => {
        await this.#clock.sleep(ms, new AbortController().signal);
        return true;
      });
      this.#withinMs = 0;
      this.#watch.requireReadable(topology.replicas);
      const { unreadable } = this.#watch;
      const endpoint = apiEndpoint(await storedResources(this.#storage));
      const lock = await lockStatus(this.#storage);
      const health = healthOf(topology, reports);
      const status = clusterStatus(subject, {
        topology,
        health,
        reports,
        unreadable,
        endpoint,
        lock,
        agent: ownAgent(),
      });
      // Only advice depends on it, so a failure must not hide that the cluster is down.
      const lost = status.condition === "down" && (await findDisaster(topology, this.#cloud).catch(() => undefined));
      const disaster = topology.restore?.stage === "seeding" ? "restoring" : lost || (topology.restore && "restoring");
      return { status: { ...status, ...(disaster && { disaster }) }, topology, reports };
    } catch (error) {
      if (!isUserError(error)) throw error;
      return { status: unseenStatus(subject, error), topology: undefined };
    }
  }
}
