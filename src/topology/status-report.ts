import * as z from "zod";

/** The guest attribute under which a replica reports. */
export const statusAttribute = "quorate/status";

/** Whatever writes a report, a name in it may stand in any log or comment. */
const name = z.string().regex(/^[\w.-]{1,63}$/);
/** More than any cluster has members. */
const names = z.array(name).max(16).readonly();

/** Words of Helm or of a repository, without the signs that mean something to a terminal or a workflow's log. */
const reason = z.string().regex(/^(?!.*::)[\w .,:/()=+-]{1,400}$/);

/** With its namespace. */
const podName = z.string().regex(/^[a-z0-9.-]{1,63}\/[a-z0-9.-]{1,253}$/);

/**
 * What a replica's agent reports. A sequence that stands still means that nobody is reporting any more: the replica's
 * health is then unknown. What writes the report in Python is tested against this.
 */
export const statusReport = z.object({
  name,
  /** etcd member ID, 16 hexadecimal digits; null before the replica has joined. */
  memberId: name.nullable(),
  role: z.enum(["leader", "follower", "learner", "none"]),
  /** Names of the voting members, as this replica's etcd lists them; the ID of one that has never started. */
  voters: names,
  learners: names,
  /** etcd's alarms, such as `NOSPACE`. */
  alarms: names,
  /** The load balancer's traffic has left, and it is not a backend any more. */
  drained: z.boolean(),
  /** Health checks or clients come through the endpoint. Absent from reports of earlier versions. */
  reached: z.boolean().optional(),
  /** The API server answers `/readyz`. */
  apiReady: z.boolean(),
  /** It takes the packets that a load balancer sends to the endpoint's IP. False: for lack of a local route they are lost. */
  acceptsEndpoint: z.boolean().default(true),
  /** On the leader: names of the voters whose etcd does not answer it. Empty on all others. */
  unreachable: names.default([]),
  /**
   * Whole days until the first of the certificates ends that kubeadm has issued to the replica; below zero if it has ended.
   * This and what follows is null while it is not known, and absent from reports of earlier versions.
   */
  certificateDays: z.int().nullish(),
  /** The same for the CAs, which nothing renews. */
  caDays: z.int().nullish(),
  /** How full the data disk is, in percent. */
  diskPercent: z.int().min(0).max(100).nullish(),
  /** The size of etcd's database on the disk. */
  dataBytes: z.int().min(0).nullish(),
  /** What the database would take after a defragmentation. */
  usedBytes: z.int().min(0).nullish(),
  /** The quota that its member runs with. */
  quotaBytes: z.int().min(0).nullish(),
  /** The last round of defragmentation since the agent started. Absent if the agent cannot defragment. */
  defragmentation: z.object({ round: z.int().nullable(), running: z.boolean(), error: reason.nullable() }).optional(),
  /** Those of the names in `spec.endpoint.extraSans` for which its API server has a certificate. Absent from reports of earlier versions. */
  extraSans: z
    .array(z.string().regex(/^[\w.-]{1,253}$/))
    .max(64)
    .readonly()
    .optional(),
  /** Hosts of the etcd nodes that its API server was started with. Absent from reports of earlier versions. */
  etcdServers: z
    .array(z.string().regex(/^[\w.-]{1,253}$/))
    .max(16)
    .readonly()
    .optional(),
  /** The mark of the options that its API server runs with; null without any. Absent from reports of earlier versions. */
  apiServer: name.nullish(),
  /** The add-ons that are in the cluster as announced, and ready. Absent from reports of earlier versions. */
  addOns: names.optional(),
  /**
   * Of the add-ons that need a grant, those that have it. The others are off, and count as ready. null while that is not known; absent
   * from reports of earlier versions.
   */
  granted: names.nullish(),
  /**
   * Before a deletion: some of the Services that still have load balancers. null unless it must delete them, and its API server
   * refuses new ones. Absent from reports of earlier versions.
   */
  balancers: z.array(podName).max(5).readonly().nullish(),
  /**
   * Of each chart that is announced to it, or that is not removed yet: why it is not ready; null where it is. null as a whole while that is
   * not known, or cannot be read: the rest of the report still counts. Absent from reports of earlier versions.
   */
  charts: z.record(name, reason.nullable()).readonly().nullable().catch(null).optional(),
  /** How many nodes of each group are ready, such as `general-b`. null while that is not known; absent from reports of earlier versions. */
  nodes: z.record(name, z.int().min(0)).readonly().nullish(),
  /**
   * Of the groups of nodes that pods have to leave: how many nodes still have some, and which pods do not go. Only from the replica
   * that drains them; absent from reports of earlier versions.
   */
  draining: z
    .record(
      name,
      z.object({
        nodes: z.int().min(0),
        pods: z.array(podName).max(5).readonly(),
        /** The pool is drained, but load balancers of Services may still send traffic to its nodes. */
        leaving: z.boolean().optional(),
        /** The drain is paused: evicted pods are unscheduled, and the autoscaler has provided no node. */
        lacksNodes: z.boolean().optional(),
      }),
    )
    .readonly()
    .optional(),
  /**
   * The groups in the autoscaler's status, each with true if it can add nodes there. null without a recent status; absent from
   * reports of earlier versions.
   */
  autoscaler: z.record(name, z.boolean()).readonly().nullish(),
  /**
   * The cluster's newest backup as far as this member knows, and why its own last attempt failed. null if backups are off;
   * absent from reports of earlier versions.
   */
  backup: z
    .object({
      id: z
        .string()
        .regex(/^[\w-]{1,80}$/)
        .nullable(),
      ageSeconds: z.int().min(0).nullable(),
      revision: z.int().min(0).nullable(),
      error: reason.nullable(),
    })
    .nullable()
    .catch(null)
    .optional(),
  /** The hash of the agent that runs; null while a new one is on trial. Absent from reports of legacy agents. */
  agent: name.nullish(),
  /** The hash of the announced agent, if it did not come up. */
  agentFailed: name.nullish(),
  /** By group: how many ready nodes run another agent than this replica, and on how many of these its agent failed. null: unknown. */
  nodeAgents: z
    .record(name, z.object({ behind: z.int().min(0), failed: z.int().min(0) }))
    .readonly()
    .nullish(),
  /** The revision of its member's data. Only reported without a quorum, where a recovery compares it. */
  revision: z.int().min(0).nullish(),
  /** Only from the seed of a restore: whether it runs on the restored data, and has checked it. */
  restored: z.boolean().optional(),
  /** Only from the seed of a restore: the members whose HashKV equals its own. */
  sameHash: names.nullish().catch(null),
  /** The versions that its components have reached; null while one changes. Absent from reports of earlier versions. */
  versions: z
    .partialRecord(z.enum(["controlPlane", "kubelet", "etcd"]), reason.nullable())
    .readonly()
    .optional(),
  /** Why a component has not reached the version in the metadata. */
  upgradeWaitsFor: reason.nullish().catch(null),
  bootDiskFreeMiB: z.int().min(0).nullish(),
  /**
   * Some of what could stand in the way of an upgrade: requested APIs, each after the release that removes it; alpha features that
   * are on; webhook configurations that fail closed; PodDisruptionBudgets that allow no eviction. null while that is not known.
   */
  obstacles: z
    .object({
      apis: z.array(z.tuple([name, reason])).max(5),
      alpha: z.array(reason).max(5).optional(),
      webhooks: z.array(reason).max(5),
      budgets: z.array(podName).max(5),
    })
    .nullish()
    .catch(null),
  /** Grows with every report. */
  sequence: z.number(),
});
export type StatusReport = Readonly<z.output<typeof statusReport>>;

/** Reads a replica's report; undefined for anything else, because any process on an instance may write there. */
export function parseStatus(text: string): StatusReport | undefined {
  try {
    return statusReport.safeParse(JSON.parse(text)).data;
  } catch {
    return undefined;
  }
}
