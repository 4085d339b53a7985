import { healthOf } from "../../../src/probe/health.ts";
import type { ClusterStatus, LockStatus } from "../../../src/report/json/status-document.ts";
import { clusterStatus, type Subject } from "../../../src/report/status/cluster-status.ts";
import { instanceNames } from "../../../src/topology/fleet.ts";
import type { StatusReport } from "../../../src/topology/status-report.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { withEndpoint } from "../../kit/cluster/cluster-fixture.ts";
import { topology } from "../plan-fixtures.ts";

export const subject = {
  file: "clusters/prod.yaml",
  spec: { name: "prod", project: "acme-prod", region: "europe-west1" },
};

/** When the clusters of this file are looked at. */
export const now = Date.parse("2026-12-19T18:10:00Z");

/** `apply` by Ada, who has renewed her lock so many seconds ago. */
export function lockedFor(seconds: number): LockStatus {
  const renewedAt = new Date(now - seconds * 1000).toISOString();
  return { who: "ada@laptop", operation: "apply", since: "2026-12-19T18:02:11.000Z", renewedAt, url: null };
}

/** The cluster `prod` with a replica per letter behind a load balancer. The first one leads. */
export function balanced(letters: string, changes: Partial<Topology> = {}): Topology {
  const backends = [...letters].map((letter) => `prod-${letter}`);
  return withEndpoint(topology(letters, changes), { backends, address: { on: "loadBalancer" } });
}

/** How a cluster is whose replicas report this instead of being well; null: nothing. */
export function statusOf(
  seen: Topology,
  reported: Readonly<Record<string, Partial<StatusReport> | null>> = {},
  lock: LockStatus | null = null,
  spec: Subject["spec"] = subject.spec,
): ClusterStatus {
  const voters = seen.etcdNodes ?? seen.replicas;
  const names = instanceNames(seen);
  const reports = new Map<string, StatusReport>();
  for (const name of names) {
    const changes = reported[name];
    if (changes === null) continue;
    const place = voters.findIndex((voter) => voter.name === name);
    const member =
      place < 0
        ? { memberId: null, role: "none" as const, voters: [], diskPercent: null, dataBytes: null }
        : { role: place === 0 ? ("leader" as const) : ("follower" as const), voters: seen.members };
    const apiReady = seen.replicas.some((replica) => replica.name === name);
    reports.set(name, { ...well, name, apiReady, ...member, ...changes });
  }
  const endpoint = { address: "203.0.113.2", port: 443 };
  return clusterStatus(
    { ...subject, spec },
    { topology: seen, health: healthOf(seen, reports), reports, endpoint, lock },
  );
}

const well = {
  memberId: "a".repeat(16),
  learners: [],
  alarms: [],
  drained: false,
  apiReady: true,
  acceptsEndpoint: true,
  unreachable: [],
  extraSans: [],
  certificateDays: 287,
  diskPercent: 3,
  dataBytes: 20_480_000,
  sequence: 1,
};
