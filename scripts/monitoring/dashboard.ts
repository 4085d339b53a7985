import { BigValueColorMode, BigValueGraphMode } from "@grafana/grafana-foundation-sdk/common";
import {
  DashboardBuilder,
  DatasourceVariableBuilder,
  MappingType,
  QueryVariableBuilder,
  RowBuilder,
  ThresholdsConfigBuilder,
  ThresholdsMode,
  VariableRefresh,
} from "@grafana/grafana-foundation-sdk/dashboard";
import { DataqueryBuilder } from "@grafana/grafana-foundation-sdk/prometheus";
import { PanelBuilder as Stat } from "@grafana/grafana-foundation-sdk/stat";
import { PanelBuilder as Timeseries } from "@grafana/grafana-foundation-sdk/timeseries";
import type { Recorded } from "../../src/monitoring/rules.ts";

const datasource = { type: "prometheus", uid: "$datasource" };
const of = (metric: string, labels = "") => `${metric}{cluster="$cluster"${labels && `,${labels}`}}`;
const recorded = (name: Recorded) => of(name);
const etcd = (metric: string) => of(`etcd_${metric}`, 'job="kube-etcd"');
const rate = (by: string, series: string) => `sum by (${by}) (rate(${series}[5m]))`;

/** A number now. It has the color `below` under the limit, and the color `from` at the limit and over it. */
function stat(title: string, expr: string, [below, limit, from]: readonly [string, number, string], unit = "none") {
  const steps = [
    { value: null, color: below },
    { value: limit, color: from },
  ];
  return new Stat()
    .title(title)
    .datasource(datasource)
    .span(4)
    .height(4)
    .unit(unit)
    .colorMode(BigValueColorMode.Background)
    .graphMode(BigValueGraphMode.None)
    .thresholds(new ThresholdsConfigBuilder().mode(ThresholdsMode.Absolute).steps(steps))
    .withTarget(new DataqueryBuilder().refId("A").expr(expr).instant());
}

/** `queries` are by their legends. */
function graph(title: string, unit: string, queries: Readonly<Record<string, string>>) {
  const targets = Object.entries(queries).map(([legend, expr], index) =>
    new DataqueryBuilder().refId("ABC".charAt(index)).expr(expr).legendFormat(legend),
  );
  return new Timeseries().title(title).datasource(datasource).span(8).height(7).unit(unit).min(0).targets(targets);
}

const ready = recorded("cluster:quorate_ready_apiservers:count");
const spare = recorded("cluster:quorate_spare_voters:count");
const instance = "{{instance}}";

const rows = {
  "Is it up, and how many more may fail?": [
    stat("API", `${ready} > bool 0`, ["red", 1, "green"]).mappings([
      { type: MappingType.ValueToText, options: { 0: { text: "Down" }, 1: { text: "Up" } } },
    ]),
    // The smaller of the spare voters and the spare API servers, as in `quorate status`.
    stat("May still fail", `clamp_min(${spare} < ${ready} or ${ready} - 1, 0)`, ["red", 1, "green"]),
    stat("Healthy etcd voters", recorded("cluster:quorate_healthy_voters:count"), ["red", 1, "blue"]),
    stat("Ready API servers", ready, ["red", 1, "blue"]),
    stat("Newest backup", `min(${of("quorate_backup_age_seconds")})`, ["blue", 86400, "red"], "s").noValue("None"),
    stat(
      "Certificates expire in",
      `min(${of("quorate_certificate_remaining_seconds")})`,
      ["red", 60 * 86400, "green"],
      "s",
    ),
  ],
  API: [
    graph("Requests", "reqps", {
      [instance]: rate("instance", of("apiserver_request_total", 'job="quorate-apiserver"')),
    }),
    graph("Failed and slow requests", "percentunit", {
      failed: recorded("cluster:quorate_api_errors:ratio_rate5m"),
      [`over 1 s on ${instance}`]: recorded("instance:quorate_api_slow:ratio_rate5m"),
    }),
    graph("Replicas that get traffic", "none", {
      [instance]: `${of("quorate_api_ready")} * (1 - ${of("quorate_drained")})`,
    }),
  ],
  etcd: [
    graph("Leader", "none", { [instance]: etcd("server_is_leader") }),
    graph("Disk sync, 99th percentile", "s", { [instance]: recorded("instance:quorate_etcd_fsync_seconds:p99") }),
    graph("Database", "bytes", {
      size: `max(${etcd("mvcc_db_total_size_in_bytes")})`,
      "in use": `max(${etcd("mvcc_db_total_size_in_use_in_bytes")})`,
      quota: `min(${etcd("server_quota_backend_bytes")})`,
    }),
  ],
  "Nodes and controllers": [
    graph("Nodes", "none", {
      "{{pool}} ready": `max by (pool) (${of("quorate_pool_ready_nodes")})`,
      "{{pool}} wanted": `max by (pool) (${of("quorate_pool_wanted_nodes")})`,
    }),
    graph("Pending pods", "none", {
      "{{queue}}": `max by (queue) (${of("scheduler_pending_pods", 'job="kube-scheduler"')})`,
    }),
    graph("Controllers' queues", "none", {
      [instance]: `sum by (instance) (${of("workqueue_depth", 'job="kube-controller-manager"')})`,
    }),
  ],
};

/** Returns Grafana's model of the dashboard. */
export function dashboard(): object {
  const builder = new DashboardBuilder("Quorate")
    .uid("quorate")
    .refresh("30s")
    .time({ from: "now-3h", to: "now" })
    .withVariable(new DatasourceVariableBuilder("datasource").type("prometheus"))
    .withVariable(
      new QueryVariableBuilder("cluster")
        .datasource(datasource)
        .query('label_values(up{job="quorate"}, cluster)')
        .refresh(VariableRefresh.OnDashboardLoad),
    );
  for (const [title, panels] of Object.entries(rows)) {
    builder.withRow(new RowBuilder(title));
    for (const panel of panels) builder.withPanel(panel);
  }
  return builder.build();
}
