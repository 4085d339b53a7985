import { execFile } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { ensurePrometheus } from "../../scripts/lab/prometheus.ts";
import { type AlertName, alerts } from "../../src/monitoring/rules.ts";
import { clusterText } from "../kit/cluster/cluster-text.ts";

/** Series by their names, in promtool's notation, with a sample a minute. `null`: there is no such series. */
type Series = Readonly<Record<string, string | number | null>>;

const api = 'job="quorate-apiserver",component="apiserver",verb="GET"';
const names = {
  leader: 'etcd_server_has_leader{job="kube-etcd"}',
  elections: 'etcd_server_leader_changes_seen_total{job="kube-etcd"}',
  size: 'etcd_mvcc_db_total_size_in_bytes{job="kube-etcd"}',
  quickSyncs: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="kube-etcd",le="0.128"}',
  failures: `apiserver_request_total{${api},code="500"}`,
  quickRequests: `apiserver_request_sli_duration_seconds_bucket{${api},le="1"}`,
  scheduler: 'up{job="kube-scheduler"}',
  noSpace: 'quorate_etcd_alarm{alarm="NOSPACE"}',
  nodes: 'quorate_pool_ready_nodes{pool="general"}',
};
const rising = "0+100x60";
const healthy: Series = {
  'up{job="kube-etcd"}': 1,
  'up{job="quorate-apiserver"}': 1,
  [names.scheduler]: 1,
  [names.leader]: 1,
  [names.elections]: 1,
  [names.size]: 79,
  'etcd_server_quota_backend_bytes{job="kube-etcd"}': 100,
  [names.quickSyncs]: rising,
  'etcd_disk_wal_fsync_duration_seconds_bucket{job="kube-etcd",le="0.512"}': rising,
  'etcd_disk_wal_fsync_duration_seconds_bucket{job="kube-etcd",le="+Inf"}': rising,
  [`apiserver_request_total{${api},code="200"}`]: rising,
  [names.quickRequests]: rising,
  [`apiserver_request_sli_duration_seconds_count{${api}}`]: rising,
  [names.noSpace]: 0,
  [names.nodes]: 3,
  'quorate_pool_wanted_nodes{pool="general"}': 3,
  quorate_api_ready: 1,
  quorate_drained: 0,
  quorate_backup_age_seconds: 600,
  quorate_backup_interval_seconds: 300,
  quorate_certificate_remaining_seconds: 61 * 86400,
  quorate_ca_remaining_seconds: 366 * 86400,
};
const dead: Series = Object.fromEntries(
  [...Object.keys(healthy), "quorate_etcd_voters"].map((name) => [name, name.startsWith("up") ? 0 : null]),
);
const reaching = (voters: string | number): Series => ({ quorate_etcd_reachable_voters: voters });
const leaderless: Series = { [names.leader]: 0, quorate_etcd_voters: null, ...reaching("_"), quorate_api_ready: 0 };

/** What differs from a healthy member, for each member, and the alerts that fire after 40 minutes. The first member leads. */
const cases: Readonly<Record<string, readonly [members: readonly Series[], firing: readonly AlertName[]]>> = {
  "three healthy members": [[{}, {}, {}], []],
  "two healthy members": [[{}, {}], []],
  "one healthy member without clients": [[{ quorate_drained: 1 }], []],
  "one of three is dead": [
    [reaching(2), {}, dead],
    ["QuorateQuorumAtRisk", "QuorateTargetDown"],
  ],
  "one of five is dead": [[reaching(4), {}, {}, {}, dead], ["QuorateTargetDown"]],
  "two of five are dead": [
    [reaching(3), {}, {}, dead, dead],
    ["QuorateQuorumAtRisk", "QuorateTargetDown"],
  ],
  "only Prometheus cannot reach a follower": [[{}, {}, dead], ["QuorateTargetDown"]],
  "three restarts of 12 minutes each": [[reaching("3 2x11 3 2x11 3 2x20"), {}, {}], []],
  "no quorum": [
    [leaderless, leaderless, leaderless],
    ["QuorateApiDown", "QuorateNoLeader", "QuorateReplicaOutOfService"],
  ],
  "all are dead": [
    [{ ...dead, ...reaching("_") }, dead, dead],
    ["QuorateApiDown", "QuorateNoLeader", "QuorateTargetDown"],
  ],
  "an election a minute": [[{ [names.elections]: "0+1x60" }, {}, {}], ["QuorateFrequentElections"]],
  "the elections of a rolling restart": [[{ [names.elections]: "0x27 1 2 3 4x30" }, {}, {}], []],
  "2 % of syncs are slow": [[{ [names.quickSyncs]: "0+98x60" }], ["QuorateSlowDisk"]],
  "81 % of the quota": [[{ [names.size]: 81 }], ["QuorateDatabaseNearQuota"]],
  NOSPACE: [[{}, { [names.noSpace]: 1 }, {}], ["QuorateEtcdAlarm"]],
  "6 % of requests fail": [[{ [names.failures]: "0+6x60" }], ["QuorateApiErrors"]],
  "4 % of requests fail": [[{ [names.failures]: "0+4x60" }], []],
  "6 % of requests are slow": [[{ [names.quickRequests]: "0+94x60" }], ["QuorateApiSlow"]],
  "a drained replica": [[{}, { quorate_drained: 1 }, {}], ["QuorateReplicaOutOfService"]],
  "a dead scheduler": [[{ [names.scheduler]: 0 }], ["QuorateTargetDown"]],
  "an old backup": [[{ quorate_backup_age_seconds: 601 }], ["QuorateBackupTooOld"]],
  "one member that missed the newest backup": [[{ quorate_backup_age_seconds: 9000 }, {}, {}], []],
  "no backup yet": [[{ quorate_backup_age_seconds: null }], ["QuorateBackupTooOld"]],
  "backups are off": [[{ quorate_backup_age_seconds: null, quorate_backup_interval_seconds: null }], []],
  "a certificate ends": [[{ quorate_certificate_remaining_seconds: 59 * 86400 }], ["QuorateCertificateExpiring"]],
  "a CA ends": [[{ quorate_ca_remaining_seconds: 364 * 86400 }], ["QuorateCertificateExpiring"]],
  "a node is missing": [[{ [names.nodes]: 2 }], ["QuorateNodesMissing"]],
};

function inputSeries(members: readonly Series[]) {
  return members.flatMap((member, index) => {
    const all = {
      ...healthy,
      quorate_etcd_voters: members.length,
      ...(index === 0 && reaching(members.length)),
      ...member,
    };
    return Object.entries(all).flatMap(([name, values]) => {
      const [metric, labels = ""] = name.split(/[{}]/);
      const series = `${metric}{cluster="life",instance="life-${index}",${labels}}`;
      return values === null ? [] : [{ series, values: typeof values === "number" ? `${values}x60` : values }];
    });
  });
}

test("C6: each alert has a case in which it fires", () => {
  expect(new Set(Object.values(cases).flatMap(([, firing]) => firing))).toEqual(new Set(Object.keys(alerts)));
});

// Only root can install it.
(process.getuid?.() === 0 ? describe : describe.skip)("C6: promtool and the files of `quorate monitoring`", () => {
  let cwd: string;
  let promtool: string;
  const run = (program: string, ...words: readonly string[]) =>
    promisify(execFile)(program, words, { cwd }).catch((error) =>
      Promise.reject(new Error(error.stdout + error.stderr)),
    );

  beforeAll(async () => {
    promtool = join(await ensurePrometheus((line) => process.stderr.write(`${line}\n`)), "promtool");
    cwd = await mkdtemp(join(tmpdir(), "quorate-rules-"));
    await writeFile(join(cwd, "life.yaml"), clusterText({ zones: "bc", nodes: "bcd", monitoring: { install: false } }));
    await run(process.execPath, join(import.meta.dirname, "../../src/cli.ts"), "monitoring", "life.yaml", "--out=.");
  }, 600_000);
  afterAll(() => rm(cwd, { recursive: true, force: true }));

  test("it accepts the targets and the rules", async () => {
    expect((await run(promtool, "check", "config", "life.scrape.yaml")).stdout).toContain("SUCCESS");
    expect((await run(promtool, "check", "rules", "--lint-fatal", "quorate.rules.yaml")).stdout).toContain("SUCCESS");
  });

  test.each(Object.entries(cases))("%s", async (_, [members, firing]) => {
    const at = (minutes: number, expected: readonly string[]) => ({
      expr: 'group by (alertname, cluster) (ALERTS{alertstate="firing"})',
      eval_time: `${minutes}m`,
      exp_samples: expected.map((name) => ({ labels: `{alertname="${name}",cluster="life"}`, value: 1 })),
    });
    const tests = [
      { interval: "1m", input_series: inputSeries(members), promql_expr_test: [at(0, []), at(40, firing)] },
    ];
    await writeFile(join(cwd, "test.json"), JSON.stringify({ rule_files: ["quorate.rules.yaml"], tests }));
    expect((await run(promtool, "test", "rules", "test.json")).stdout).toContain("SUCCESS");
  });
});
