import { jobNames } from "./targets.ts";

interface Alert {
  /** `critical` pages. `warning` is a ticket. */
  readonly severity: "critical" | "warning";
  readonly expr: string;
  /** How long `expr` must hold. For an alert that pages, longer than a planned restart makes it hold. */
  readonly for: string;
  readonly summary: string;
}

const runbook = "https://github.com/quorate/quorate/blob/main/docs/monitoring.md";
const cluster = "{{ $labels.cluster }}";
const instance = "{{ $labels.instance }}";

const etcd = 'job="kube-etcd"';
// Without the component, health checks and aggregated APIs would count.
const requests = 'job="quorate-apiserver",component="apiserver"';
// Lists may take long by design, and watches do.
const short = `${requests},verb=~"GET|POST|PUT|PATCH|DELETE|APPLY",subresource!~"log|exec|attach|portforward|proxy"`;
const rate = (by: string, series: string) => `sum by (${by}) (rate(${series}[5m]))`;

/** The series that alerts and dashboard share. */
const records = {
  // The leader also knows members that Prometheus does not scrape yet.
  "cluster:quorate_healthy_voters:count": `max by (cluster) (quorate_etcd_reachable_voters) or sum by (cluster) (etcd_server_has_leader{${etcd}} or 0 * up{${etcd}})`,
  "cluster:quorate_spare_voters:count":
    "cluster:quorate_healthy_voters:count - floor(max by (cluster) (quorate_etcd_voters) / 2) - 1",
  "cluster:quorate_ready_apiservers:count": 'sum by (cluster) (quorate_api_ready or 0 * up{job="quorate-apiserver"})',
  "cluster:quorate_api_errors:ratio_rate5m": `(${rate("cluster", `apiserver_request_total{${requests},code=~"5.."}`)} or 0 * ${rate("cluster", `apiserver_request_total{${requests}}`)}) / ${rate("cluster", `apiserver_request_total{${requests}}`)}`,
  "instance:quorate_api_slow:ratio_rate5m": `1 - ${rate("cluster, instance", `apiserver_request_sli_duration_seconds_bucket{${short}}`)} / ${rate("cluster, instance", `apiserver_request_sli_duration_seconds_count{${short}}`)}`,
  "instance:quorate_etcd_fsync_seconds:p99": `histogram_quantile(0.99, ${rate("cluster, instance, le", `etcd_disk_wal_fsync_duration_seconds_bucket{${etcd}}`)})`,
  "instance:quorate_etcd_quota:ratio": `etcd_mvcc_db_total_size_in_bytes{${etcd}} / etcd_server_quota_backend_bytes{${etcd}}`,
};

/** The name of a recorded series. */
export type Recorded = keyof typeof records;

/** Each alert has a section of its name in docs/monitoring.md. */
export const alerts = {
  QuorateApiDown: {
    severity: "critical",
    expr: "cluster:quorate_ready_apiservers:count == 0",
    for: "2m",
    summary: `No API server of ${cluster} is ready`,
  },
  QuorateApiErrors: {
    severity: "critical",
    expr: "cluster:quorate_api_errors:ratio_rate5m > 0.05",
    for: "10m",
    summary: `{{ $value | humanizePercentage }} of the API requests to ${cluster} fail`,
  },
  QuorateNoLeader: {
    severity: "critical",
    expr: "cluster:quorate_healthy_voters:count == 0",
    for: "2m",
    summary: `etcd of ${cluster} has no leader`,
  },
  QuorateQuorumAtRisk: {
    severity: "critical",
    // One or two voters never have a spare one, which is no news while all are healthy.
    expr: "cluster:quorate_spare_voters:count <= 0 and cluster:quorate_healthy_voters:count < max by (cluster) (quorate_etcd_voters)",
    for: "15m",
    summary: `One more failure makes etcd of ${cluster} lose quorum`,
  },
  QuorateEtcdAlarm: {
    severity: "critical",
    expr: "max by (cluster, alarm) (quorate_etcd_alarm) == 1",
    for: "1m",
    summary: `etcd of ${cluster} has the alarm {{ $labels.alarm }} and refuses writes`,
  },
  QuorateDatabaseNearQuota: {
    severity: "warning",
    expr: "max by (cluster) (instance:quorate_etcd_quota:ratio) > 0.8",
    for: "10m",
    summary: `etcd of ${cluster} uses {{ $value | humanizePercentage }} of its quota`,
  },
  QuorateFrequentElections: {
    severity: "warning",
    // A rolling restart of seven members can move the leadership seven times.
    expr: `max by (cluster) (increase(etcd_server_leader_changes_seen_total{${etcd}}[15m])) > 2 + max by (cluster) (quorate_etcd_voters)`,
    for: "5m",
    summary: `etcd of ${cluster} keeps changing its leader`,
  },
  QuorateSlowDisk: {
    severity: "warning",
    expr: "instance:quorate_etcd_fsync_seconds:p99 > 0.25",
    for: "10m",
    summary: `etcd on ${instance} waits {{ $value | humanizeDuration }} for its disk`,
  },
  QuorateApiSlow: {
    severity: "warning",
    expr: "instance:quorate_api_slow:ratio_rate5m > 0.05",
    for: "10m",
    summary: `{{ $value | humanizePercentage }} of the API requests to ${instance} take more than a second`,
  },
  QuorateReplicaOutOfService: {
    severity: "warning",
    // A single replica has no health checks, so it looks drained whenever it has no clients.
    expr: "quorate_api_ready == 0 or (quorate_drained == 1 and on (cluster) count by (cluster) (quorate_drained) > 1)",
    for: "15m",
    summary: `${instance} gets no traffic from the endpoint`,
  },
  QuorateTargetDown: {
    severity: "warning",
    expr: `count by (cluster, instance) (up{job=~"${jobNames.join("|")}"} == 0)`,
    for: "15m",
    summary: `${instance} or one of its programs gives no metrics`,
  },
  QuorateBackupTooOld: {
    severity: "warning",
    // It also holds if no member knows of a backup. With `for`, this is the limit of `quorate status`.
    expr: "max by (cluster) (quorate_backup_interval_seconds) unless min by (cluster) (quorate_backup_age_seconds / quorate_backup_interval_seconds) <= 2",
    for: "5m",
    summary: `The backups of ${cluster} are overdue`,
  },
  QuorateCertificateExpiring: {
    severity: "warning",
    expr: "quorate_certificate_remaining_seconds < 60 * 86400 or quorate_ca_remaining_seconds < 365 * 86400",
    for: "15m",
    summary: `A certificate or CA on ${instance} expires in {{ $value | humanizeDuration }}`,
  },
  QuorateNodesMissing: {
    severity: "warning",
    expr: "max by (cluster, pool) (quorate_pool_wanted_nodes) - max by (cluster, pool) (quorate_pool_ready_nodes) > 0",
    for: "15m",
    summary: `Pool {{ $labels.pool }} of ${cluster} lacks {{ $value }} of its nodes`,
  },
} as const satisfies Record<string, Alert>;

export type AlertName = keyof typeof alerts;

/** Returns Prometheus' rule groups. They are the same for all clusters. */
export function ruleGroups() {
  const rules = [
    ...Object.entries(records).map(([record, expr]) => ({ record, expr })),
    ...Object.entries<Alert>(alerts).map(([alert, { severity, summary, ...condition }]) => ({
      alert,
      ...condition,
      labels: { severity },
      annotations: { summary, runbook_url: `${runbook}#${alert.toLowerCase()}` },
    })),
  ];
  return [{ name: "quorate", rules }];
}
