import { readFileSync } from "node:fs";
import { expect, test } from "@jest/globals";
import { instanceFile } from "../../src/bootstrap/instance-files.ts";
import { planChange } from "../../src/change/plan-change.ts";
import type { ClusterSpec } from "../../src/cluster/cluster-spec.ts";
import { metricsPort } from "../../src/cluster/file/monitoring/monitoring.ts";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { desiredControlPlane } from "../../src/constructs/desired.ts";
import { stackSettings, synth } from "../../src/constructs/synth.ts";
import { ruleGroups } from "../../src/monitoring/rules.ts";
import { withMonitoringChart } from "../../src/monitoring/stack.ts";
import { scrapeConfigs } from "../../src/monitoring/targets.ts";
import { compareSpecs } from "../../src/propose/compare-specs.ts";
import { planRisks } from "../../src/report/phrase/risk.ts";
import { observe } from "../../src/topology/observe.ts";
import { applied } from "../kit/cluster/applied.ts";
import { chartSpec } from "../kit/cluster/chart-fixture.ts";
import { clusterText, type Wanted } from "../kit/cluster/cluster-text.ts";

const stack = { podNetwork: "flannel", pools: { general: 3 }, monitoring: {} } as const;
const own = { monitoring: { install: false, allowedCidrs: ["10.8.0.0/24"] } };
const parsed = (wanted: Partial<Wanted>) => parseClusterFile(clusterText({ zones: "bcd", ...wanted }), "life.yaml");
const specOf = (wanted: Partial<Wanted>) => parsed(wanted).spec as ClusterSpec;
const valuesOf = (wanted: Partial<Wanted>) => Object(withMonitoringChart(specOf(wanted)).addons.charts[0]?.values);

test("C6: each alert links to a section of the runbook", () => {
  const page = readFileSync("docs/monitoring.md", "utf8");
  const sections = [...page.matchAll(/^### (Quorate\w+)\n\n(\w+):/gm)].map(([, name = "", severity = ""]) =>
    `docs/monitoring.md#${name} ${severity}`.toLowerCase(),
  );
  const links = ruleGroups()
    .flatMap(({ rules }) => rules)
    .flatMap((rule) =>
      "alert" in rule ? `${rule.annotations.runbook_url.split("/main/")[1]} ${rule.labels.severity}` : [],
    );
  expect(links).toEqual(sections);
});

test("C6: with external etcd, each job has the instances that run its program, on the agent's port", () => {
  const configs = scrapeConfigs(specOf({ zones: "b", nodes: "c", ...own }));
  expect(
    configs.flatMap(({ static_configs }) => static_configs.map(({ labels }) => `${labels.job} ${labels.instance}`)),
  ).toEqual([
    ...["quorate life-b", "quorate life-etcd-c", "quorate-apiserver life-b", "kube-etcd life-etcd-c"],
    ...["kube-controller-manager life-b", "kube-scheduler life-b"],
  ]);
  const server = instanceFile("quorate/metrics/server.py");
  expect(server).toContain(`PORT = ${metricsPort}`);
  for (const { metrics_path } of configs) expect(server).toContain(`"${metrics_path}":`);
});

test("C6: only the cluster and the named ranges reach the port, and the state shows all of it", () => {
  const spec = specOf({ nodes: "bcd", ...own });
  const topology = desiredControlPlane(spec);
  const json = synth(stackSettings(spec), topology);
  expect(json.resource?.["google_compute_firewall"]?.["metrics"]).toMatchObject({
    allow: [{ protocol: "tcp", ports: ["9979"] }],
    source_ranges: [spec.network.podCidr, "10.8.0.0/24"].sort(),
    source_tags: ["life-worker", "life-replica"],
    target_tags: ["life-replica", "life-etcd-node"],
  });
  expect(observe(applied(json))).toEqual({ kind: "cluster", topology });
});

test.each<[Partial<Wanted>, Partial<Wanted>, string]>([
  [{}, own, "Open the metrics port to the cluster and 10.8.0.0/24"],
  [own, {}, "Close the metrics port"],
  [{ ...stack, monitoring: { install: false } }, stack, "Install chart monitoring 87.19.2 in monitoring"],
])("C6: from %j to %j is one step", (from, to, title) => {
  const { steps } = planChange(desiredControlPlane(specOf(from)), desiredControlPlane(specOf(to)));
  expect(steps.map((step) => step.title)).toEqual([title]);
});

test("R18: a plan names the ranges that may newly read the metrics", () => {
  expect(planRisks(compareSpecs(specOf({}), specOf(own))).map(({ text }) => text)).toEqual([
    "Lets 10.8.0.0/24 read the metrics",
  ]);
});

test("C6: there are no more pods than zones that can take them, and no budget blocks the drain of a single one", () => {
  const { prometheus, alertmanager } = valuesOf({
    ...stack,
    pools: { general: 1, gpu: { size: 3, taints: ["gpu:NoSchedule"] } },
  });
  expect(prometheus).toMatchObject({ podDisruptionBudget: { enabled: false }, prometheusSpec: { replicas: 1 } });
  expect(alertmanager.alertmanagerSpec.replicas).toBe(1);
});

test("C6: values of the file are merged into Quorate's", () => {
  const values = { prometheus: { prometheusSpec: { replicas: 3, additionalScrapeConfigs: [{ job_name: "shop" }] } } };
  const { prometheusSpec } = valuesOf({ ...stack, monitoring: { values } }).prometheus;
  expect(prometheusSpec).toMatchObject({ replicas: 3, podAntiAffinity: "hard" });
  expect(prometheusSpec.additionalScrapeConfigs).toHaveLength(6);
});

test.each<[Partial<Wanted>, string]>([
  [{ ...stack, charts: [chartSpec({ name: "monitoring" })] }, "Q110"],
  [{ ...stack, monitoring: { values: { grafana: { adminPassword: "hunter2" } } } }, "Q115"],
  [{ monitoring: { install: false, allowedCidrs: ["10.0.0.0/7"] } }, "Q144"],
])("C6: %j draws %s", (wanted, code) => {
  expect(parsed(wanted).diagnostics.map((each) => each.code)).toEqual([code]);
});
