/** What a gate asks of the live cluster. */
export const checks = [
  /** Every voter is healthy; no learner, no unknown member, no alarm; one leader. */
  "etcd-healthy",
  /** The healthy voters other than the subject are a quorum of the voters that stay. */
  "quorum-without",
  /** The healthy voters other than the subject are a quorum of all voters, so that it may stop for a while. */
  "quorum-while-down",
  /** etcd's leader is another than the subject. */
  "not-leader",
  /** The subject's member votes. */
  "member-votes",
  /** etcd has no member of the subject's name. */
  "member-absent",
  /** The subject's API server answers ready, with the announced options. */
  "api-ready",
  /** The certificate of the subject's API server is valid for all names that the file has. */
  "certificate-names",
  /** The subject's API server was started with the announced etcd nodes. */
  "etcd-servers",
  /** The add-ons that are announced to the subject are in the cluster as announced, and ready. */
  "add-ons-ready",
  /** All nodes of the subject, which is a pool's group in a zone, are ready. */
  "nodes-ready",
  /** No pods that could be elsewhere are left on the nodes of such a group. */
  "nodes-drained",
  /** The subject, which is an add-on that calls Google, has its grant and is ready. */
  "add-on-runs",
  /** The subject, which is a Helm chart, is ready; or gone, if it is no longer announced. */
  "chart-ready",
  /** A load balancer that is not Quorate's knows the subject: its health checks or clients arrive there. */
  "reached",
  /** The load balancer's traffic has left the subject. */
  "drained",
  /** No Service has a load balancer any more, and the API refuses new ones. */
  "balancers-gone",
  /** The subject runs on the data of a restore's source, and has checked it. */
  "restored",
  /** All members have the subject's HashKV at one revision. */
  "hashes-agree",
  /** The subject runs the agent of its metadata. If it is a pool's group, all its ready nodes do. */
  "agent-current",
  /** The subject's control plane, kubelet and etcd run the versions in its metadata. After a change of etcd, its HashKV agrees. */
  "versions-run",
  /** The newest backup is not overdue. */
  "backup-recent",
  /** The subject has finished the defragmentation that its metadata asks for. */
  "defragmented",
  /** No member of etcd is being defragmented. */
  "none-defragmenting",
  /** The subject's member of etcd runs with the quota in its metadata. */
  "quota-set",
] as const;

export type Check = (typeof checks)[number];

/** What must be true of the live cluster before a step starts, or before the next one may. */
export interface Gate {
  readonly when: "before" | "after";
  readonly check: Check;
  /** A replica's name, or the cluster's if the check is about all of it. */
  readonly subject: string;
}
