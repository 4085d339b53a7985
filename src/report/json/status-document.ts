import * as z from "zod";
import type { Diagnostic } from "../../cluster/diagnostic.ts";
import { diagnosticDocument, toDiagnosticDocument } from "./diagnostic-document.ts";
import { publicSchema } from "./public-schema.ts";

const time = z.iso.datetime();

const replica = z
  .object({
    name: z.string(),
    zone: z.string().describe("Zone on Google Compute Engine."),
    health: z
      .enum(["healthy", "unhealthy", "unknown"])
      .describe(
        "healthy: its etcd member (if any) votes and has no alarm, and its API server (if any) is ready. unknown: it does not report.",
      ),
    readError: z
      .string()
      .optional()
      .describe("Why Google's API did not return its report. Its health is unknown then."),
    role: z
      .enum(["leader", "follower", "learner", "none"])
      .nullable()
      .describe("Role of its etcd member. This and the following fields are null if the replica does not report them."),
    apiReady: z.boolean().nullable().describe("Whether its API server answers /readyz."),
    acceptsEndpoint: z
      .boolean()
      .nullable()
      .describe("Whether it accepts the packets that the load balancer sends it. false: it has no route for them."),
    drained: z.boolean().nullable().describe("Whether no traffic comes in through the endpoint any more."),
    alarms: z.array(z.string()).describe("Alarms of its etcd member, such as NOSPACE."),
    certificateDays: z
      .int()
      .nullable()
      .describe("Whole days until the first of its certificates expires; negative if one has expired."),
    caDays: z.int().optional().describe("Whole days until the first of its CAs expires, if it reports that."),
    diskPercent: z.int().min(0).max(100).nullable().describe("How full its data disk is."),
    dataBytes: z.int().min(0).nullable().describe("Size of etcd's database on its disk."),
    upgradeWaitsFor: z.string().optional().describe("Why it does not run the versions in its metadata yet."),
    usedBytes: z.int().min(0).optional().describe("Size that the database would have after a defragmentation."),
    quotaBytes: z.int().min(0).optional().describe("Size at which etcd refuses writes."),
    agent: z
      .object({
        hash: z.string().nullable().describe("null if it cannot update itself, or is on trial."),
        state: z
          .enum(["current", "outdated", "failed", "legacy"])
          .describe(
            "current: this release's. outdated: another release's. failed: it fell back from the announced one. legacy: only a restart replaces it.",
          ),
      })
      .optional()
      .describe("The agent that runs. Absent if the instance does not report."),
  })
  .meta({ id: "replica", description: "One instance of the control plane or of etcd, and what it reports." });

const lock = z
  .object({
    who: z.string().describe("user@host; empty if it is not known."),
    operation: z.string().describe("What the run does, such as apply."),
    since: time.nullable(),
    renewedAt: time.nullable().describe("Last heartbeat of the run. null if Terraform was run by hand."),
    url: z.string().nullable().describe("Where GitHub shows the run; null outside GitHub Actions."),
  })
  .meta({ id: "lock", description: "The run that holds the lock; it may have crashed." });

const cluster = z
  .object({
    file: z.string().describe("The cluster file."),
    cluster: z.string().describe("The cluster's name."),
    project: z.string(),
    region: z.string(),
    condition: z
      .enum(["healthy", "degraded", "down", "missing", "unknown"])
      .describe(
        "healthy: every replica is. degraded: some are, or backups are overdue. down: none is. missing: there is no usable cluster, and `problem` says why. unknown: it could not be examined, and `problem` says why.",
      ),
    summary: z.string().describe("The condition in one line for people."),
    mayFail: z.int().min(0).describe("How many more instances may fail, whichever they are, before the API stops."),
    endpoint: z.object({ address: z.string(), port: z.int() }).nullable().describe("Where clients reach the API."),
    kubernetesVersions: z.array(z.string()).describe("More than one only in the middle of an upgrade."),
    emulatedVersion: z.string().optional().describe("The minor that control planes emulate, if any does."),
    unfinishedUpgrade: z
      .array(z.string())
      .optional()
      .describe("Who has which version in the middle of an upgrade, for people."),
    etcdVersions: z.array(z.string()),
    voters: z.array(z.string()).describe("The voting members, as etcd's leader lists them; without one, as announced."),
    replicas: z.array(replica),
    etcdNodes: z
      .array(replica)
      .describe("The instances that run etcd, where it does not run on the replicas; else empty."),
    pools: z
      .array(
        z.object({
          name: z.string(),
          nodes: z.int().min(0).describe("Desired number of nodes; the minimum for an autoscaled pool."),
          maxNodes: z.int().min(0).optional().describe("Maximum number of nodes; only for an autoscaled pool."),
          ready: z.int().min(0).nullable().describe("How many of them are ready. null if no replica reports it."),
          otherAgents: z
            .int()
            .min(1)
            .optional()
            .describe("How many ready nodes run another agent than the replicas, if any do."),
        }),
      )
      .describe("The pools of nodes for workloads."),
    addOns: z
      .array(
        z.object({
          name: z.string(),
          ready: z
            .boolean()
            .nullable()
            .describe("Whether it is up to date and all its pods are ready. null if no replica reports it."),
          reason: z.string().optional().describe("Why a chart, which is named chart/NAME here, is not ready."),
        }),
      )
      .describe("Add-ons that Quorate manages in the cluster."),
    backups: z
      .object({
        bucket: z.string(),
        everySeconds: z.int(),
        newest: z
          .object({ id: z.string(), ageSeconds: z.int().min(0), revision: z.int().min(0) })
          .nullable()
          .describe("null if no member of etcd reports a backup."),
        problem: z.string().nullable().describe("Why there is no recent backup; null if there is one."),
      })
      .optional()
      .describe("Absent if backups are off."),
    orphans: z
      .array(z.string())
      .describe("What an interrupted change has left: etcd members, disks and addresses without an instance."),
    disaster: z
      .enum(["quorum-lost", "data-lost", "restoring"])
      .optional()
      .describe(
        "quorum-lost: too few etcd members have instances, and a data disk is left. data-lost: no data disk is left. restoring: a restore is not finished. Absent otherwise.",
      ),
    lock: lock.nullable().describe("null if nobody holds it."),
    problem: z
      .object({
        code: z.string().nullable().describe("Stable code, such as no-state, half-created or no-bucket."),
        message: z.string(),
        remedy: z.string().describe("What to do about it, in one sentence."),
      })
      .nullable()
      .describe("Why the replicas' status is unavailable."),
  })
  .meta({ id: "cluster", description: "The status of one cluster." });

/** How clusters are, as JSON: a public contract to which later versions only add. */
const statusDocument = z.object({
  formatVersion: z
    .string()
    .regex(/^1\.\d+$/)
    .describe("1.1. Additions raise the minor version, breaking changes the major version."),
  clusters: z.array(cluster).describe("In the order of their files."),
  diagnostics: z.array(diagnosticDocument).describe("Findings about the cluster files."),
});

export type ClusterStatus = z.infer<typeof cluster>;
export type ReplicaStatus = z.infer<typeof replica>;
export type LockStatus = z.infer<typeof lock>;

export function statusJsonSchema(): object {
  return publicSchema(statusDocument, "Quorate status", "quorate status --format json");
}

/** JSON text with a line end. `diagnostics` are findings about the cluster files. */
export function renderStatusJson(clusters: readonly ClusterStatus[], diagnostics: readonly Diagnostic[]): string {
  const document: z.infer<typeof statusDocument> = {
    formatVersion: "1.1",
    clusters: [...clusters],
    diagnostics: diagnostics.map(toDiagnosticDocument),
  };
  return `${JSON.stringify(document, null, 2)}\n`;
}
