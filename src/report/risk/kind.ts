export interface KindEntry {
  readonly level: "caution" | "danger";
  /** What a cluster with such a risk does, and what several of them do. */
  readonly does: readonly [one: string, several: string];
  /** The end of a headline; without it, what happens in the plan says the risk already. */
  readonly ending?: string;
}

/** What a plan can put at stake, the worst first. */
export const riskKinds = {
  deletion: { level: "danger", does: ["is deleted", "are deleted"] },
  restore: { level: "danger", does: ["is restored", "are restored"], ending: "which loses later changes" },
  outage: { level: "danger", does: ["has an outage", "have an outage"], ending: "with an outage" },
  workloads: { level: "danger", does: ["stops workloads", "stop workloads"], ending: "and workloads stop" },
  noWayBack: { level: "danger", does: ["is upgraded for good", "are upgraded for good"], ending: "with no way back" },
  exposure: { level: "danger", does: ["opens its API to the internet", "open their API to the internet"] },
  availability: {
    level: "danger",
    does: ["loses high availability", "lose high availability"],
    ending: "without high availability afterwards",
  },
  refusal: {
    level: "danger",
    does: ["only has drift reverted", "only have drift reverted"],
    ending: "but refuse all other changes",
  },
  lostChart: { level: "danger", does: ["loses a chart", "lose a chart"], ending: "which can delete data" },
  noBackups: {
    level: "danger",
    does: ["loses its backups", "lose their backups"],
    ending: "without backups afterwards",
  },
  upgrade: { level: "caution", does: ["changes its version", "change their versions"] },
  login: {
    level: "caution",
    does: ["changes who may log in", "change who may log in"],
    ending: "which changes who may log in",
  },
  interruption: {
    level: "caution",
    does: ["has a brief interruption", "have a brief interruption"],
    ending: "with a brief interruption",
  },
  redundancy: { level: "caution", does: ["loses redundancy", "lose redundancy"], ending: "with less redundancy" },
  twoVoters: {
    level: "caution",
    does: ["has no redundancy for some time", "have no redundancy for some time"],
    ending: "without redundancy for some time",
  },
  access: { level: "caution", does: ["allows more clients", "allow more clients"] },
  address: { level: "danger", does: ["loses an API address", "lose an API address"] },
  addOn: { level: "danger", does: ["loses an add-on", "lose an add-on"], ending: "which may affect workloads" },
  volumes: {
    level: "danger",
    does: ["may leave pods without their volumes", "may leave pods without their volumes"],
    ending: "which may leave pods without their volumes",
  },
  placement: {
    level: "caution",
    does: ["may leave pods without a node", "may leave pods without a node"],
    ending: "which may leave pods without a node",
  },
  spot: {
    level: "caution",
    does: ["depends on Spot VMs", "depend on Spot VMs"],
    ending: "so workloads depend on Spot VMs",
  },
  account: { level: "caution", does: ["gives nodes a service account", "give nodes a service account"] },
  agent: { level: "caution", does: ["is restarted for a new agent", "are restarted for a new agent"] },
  nodes: { level: "caution", does: ["deletes nodes", "delete nodes"] },
  capacity: { level: "caution", does: ["loses capacity", "lose capacity"], ending: "so pods may no longer fit" },
  chart: { level: "caution", does: ["runs a chart as cluster-admin", "run a chart as cluster-admin"] },
  backups: { level: "caution", does: ["sends backups to a new bucket", "send backups to a new bucket"] },
  mirrors: { level: "caution", does: ["changes its sources of programs", "change their sources of programs"] },
  audit: { level: "caution", does: ["changes its audit log", "change their audit logs"] },
  closing: { level: "caution", does: ["restricts network access", "restrict network access"] },
  protection: { level: "caution", does: ["loses deletion protection", "lose deletion protection"] },
  restart: { level: "caution", does: ["restarts replicas", "restart replicas"] },
  drift: { level: "caution", does: ["has drift that is reverted", "have drift that is reverted"] },
  data: { level: "caution", does: ["deletes data disks", "delete data disks"] },
} as const satisfies Record<string, KindEntry>;

export type RiskKind = keyof typeof riskKinds;

/** One thing that a plan puts at stake. */
export interface Stake {
  readonly kind: RiskKind;
  /** One sentence without a full stop. */
  readonly text: string;
  /** The plan's diagnostic that says the same, and what it advises. */
  readonly code?: string;
  readonly remedy?: string;
}
