import { execFile } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { parse, parseAllDocuments } from "yaml";
import { ensureHelm } from "../../scripts/kubernetes/programs.ts";
import { clusterFile, specOf } from "../../src/adapters/cluster-files.ts";
import dashboard from "../../src/monitoring/dashboard.json" with { type: "json" };
import { ruleGroups } from "../../src/monitoring/rules.ts";
import { withMonitoringChart } from "../../src/monitoring/stack.ts";

/** Holds each chart of the examples with its dependencies, as the folder `NAME` or the archive `NAME.tgz`. */
const folder = process.env["QUORATE_EXAMPLE_CHARTS"];

const charts = readdirSync("examples/charts").flatMap((file) => {
  const spec = specOf(clusterFile(file, readFileSync(`examples/charts/${file}`, "utf8")));
  return withMonitoringChart(spec).addons.charts.map((chart) => ({
    ...chart,
    file,
    kubernetesVersion: spec.kubernetesVersion,
  }));
});

/** Targets, rules and dashboard must arrive as they are, although the chart runs some of them as templates. */
function expectMonitoring(rendered: string): void {
  const objects = parseAllDocuments(rendered).flatMap((each) => each.toJS() ?? []);
  const all = (kind: string, name = "") =>
    objects.filter((each) => each.kind === kind && each.metadata.name.endsWith(name));
  expect(JSON.parse(all("ConfigMap", "quorate-dashboard")[0].data["quorate.json"])).toEqual(dashboard);
  expect(all("PrometheusRule", "quorate")[0].spec.groups).toEqual(ruleGroups());
  const [{ spec: prometheus }] = all("Prometheus");
  const { name, key } = prometheus.additionalScrapeConfigs;
  expect(parse(atob(all("Secret", name)[0].data[key]))).toHaveLength(5);
  for (const [{ spec }, replicas] of [
    [{ spec: prometheus }, 2],
    [all("Alertmanager")[0], 3],
  ]) {
    const apart = [{ topologyKey: "topology.kubernetes.io/zone" }];
    const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: apart } };
    expect(spec).toMatchObject({ replicas, affinity, storage: { volumeClaimTemplate: {} } });
  }
  for (const program of ["etcd", "scheduler", "controller-manager"]) {
    expect(all("ServiceMonitor", program)).toEqual([]);
    expect(all("ConfigMap", program)).toHaveLength(1);
  }
  expect(all("Deployment", "grafana")).toHaveLength(1);
}

(folder === undefined ? describe.skip : describe)("C3: the example charts, from QUORATE_EXAMPLE_CHARTS", () => {
  let helm: string;
  let home: string;

  beforeAll(async () => {
    helm = join(await ensureHelm({ log: (line) => process.stderr.write(`${line}\n`) }), "helm");
    home = await mkdtemp(join(tmpdir(), "quorate-helm-"));
  }, 900_000);
  afterAll(() => rm(home, { recursive: true, force: true }));

  test.each(charts)(
    "Helm renders $name of $file with its values",
    async ({ name, chart, namespace, values, kubernetesVersion }) => {
      const unpacked = join(folder ?? "", basename(chart));
      const source = existsSync(unpacked) ? unpacked : `${unpacked}.tgz`;
      await writeFile(join(home, "values"), JSON.stringify(values));
      const flags = [`--namespace=${namespace}`, `--kube-version=${kubernetesVersion}`, `--values=${home}/values`];
      const { stdout, stderr } = await promisify(execFile)(helm, ["template", ...flags, name, source], {
        env: { HOME: home },
        maxBuffer: 64 << 20,
      });
      // Helm only warns about a value of the wrong shape, and ignores it.
      expect(stderr).toBe("");
      expect(stdout).toMatch(/^kind: \w+$/m);
      if (name === "monitoring") return expectMonitoring(stdout);
      for (const text of JSON.stringify(values).match(/(?<=")(?:[\d.]{7,}\/\d+|europe-\w+-\w)(?=")/g) ?? [])
        expect(stdout).toContain(text);
    },
    300_000,
  );
});
