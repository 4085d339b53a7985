import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "@jest/globals";
import { clusterFile, specOf } from "../../src/adapters/cluster-files.ts";
import { addOnManifests } from "../../src/addons/addons.ts";
import { withMonitoringChart } from "../../src/monitoring/stack.ts";

const read = (name: string) => readFileSync(`examples/charts/${name}`, "utf8");

describe.each(readdirSync("examples/charts"))("C3, C7: examples/charts/%s", (name) => {
  const file = clusterFile(name, read(name));

  test("has no diagnostic, and docs/workloads.md leads to it", () => {
    expect(file.diagnostics).toEqual([]);
    expect(readFileSync("docs/workloads.md", "utf8")).toContain(`(../examples/charts/${name})`);
  });

  test("names only storage classes, ranges, zones and load balancers that its cluster has", () => {
    const spec = specOf(file);
    const values = JSON.stringify(withMonitoringChart(spec).addons.charts);
    const named = (pattern: RegExp) => values.match(pattern) ?? [];
    for (const each of named(/(?<="storageClassName":)"[^"]*"/g))
      expect(addOnManifests(spec)).toMatch(new RegExp(`"StorageClass",\\s+"metadata": {\\s+"name": ${each}`));
    for (const range of named(/[\d.]{7,}\/\d+/g)) expect(range).toBe(spec.network.podCidr);
    for (const zone of named(/europe-\w+-\w/g)) expect(spec.workers[0]?.zones).toContain(zone);
    expect(spec.addons.cloudControllerManager).toBe(values.includes('"LoadBalancer"'));
  });
});

test.each([
  ["oci://mirror.example.com/cilium", []],
  ["oci://quay.io/cilium/charts/tetragon", ["Q088", "Q088"]],
])("C3: whether %s is a network for nodes and metrics-server", (chart, codes) => {
  const text = read("cilium.yaml")
    .replace(/chart: .*/, `chart: ${chart}`)
    .replace("addons:", "addons:\n    metricsServer: true");
  expect(clusterFile("a.yaml", text).diagnostics.map(({ code }) => code)).toEqual(codes);
});
