import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "@jest/globals";
import { parse } from "yaml";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { chartsPart } from "../kit/cluster/chart-fixture.ts";
import { validFileOver } from "../kit/cluster/valid-file.ts";

/** Other tests have the examples of docs/diagnostics.md, which are wrong on purpose. */
const pages = ["README.md", ...readdirSync("docs").map((name) => join("docs", name))].filter(
  (path) => path.endsWith(".md") && path !== "docs/diagnostics.md",
);
const parts = pages.flatMap((path) =>
  [...readFileSync(path, "utf8").matchAll(/^```yaml\n([\s\S]*?)^```/gm)]
    .map(([, text = ""]) => ({ path, text }))
    // Objects of Kubernetes have the same top-level keys.
    .filter(({ text }) => !/^apiVersion: \S+\.k8s\.io\//m.test(text))
    .filter(({ text }) => Object.keys(parse(text)).every((key) => /^(?:apiVersion|kind|metadata|spec)$/.test(key))),
);

test.each(parts)("$path shows a cluster file, or a part of one, that is valid", ({ path, text }) => {
  expect(parseClusterFile(validFileOver(text), path).diagnostics).toEqual([]);
});

test("docs/cluster-file.md lists exactly the keys of the examples, of a chart, of API servers, and those that few need", () => {
  const [keys = ""] = readFileSync("docs/cluster-file.md", "utf8").split("<!-- /keys -->");
  const listed = keys.split("\n### ").flatMap((section) => {
    const path = /^[a-z][A-Za-z.]*$/m.exec(section.split("\n")[0] ?? "")?.[0];
    return [...section.matchAll(/^\| `(\w+)`/gm)].map(([, key]) => (path === undefined ? key : `${path}.${key}`));
  });
  const examples = [
    "examples/cloud-add-ons.yaml",
    "examples/external-etcd.yaml",
    "examples/five-replicas.yaml",
    "examples/internal.yaml",
    "examples/unmanaged.yaml",
    "examples/virtual-ip.yaml",
  ];
  const used = examples.flatMap((path) => keysOf(parse(readFileSync(path, "utf8"))));
  // Examples can be applied as they are, and nobody has tried a public chart yet.
  const charts = keysOf(parse(chartsPart({})));
  // These need something of an administrator first.
  const pools = keysOf({ spec: { workers: [{ autoscale: { min: 0, max: 1 }, serviceAccount: "" }] } });
  const options = [
    ...keysOf({ spec: { mirrors: { packages: "", images: "", certificateAuthority: "", checksums: {} } } }),
    ...keysOf({ spec: { addons: { volumeSnapshots: true }, controlPlane: { acceptDowngradeFrom: "" } } }),
    ...keysOf({
      spec: { etcd: { quota: "" }, addons: { monitoring: { install: true, allowedCidrs: [], chart: "", values: {} } } },
    }),
    ...keysOf({ spec: { emulatedVersion: "", etcd: { version: "" } } }),
    ...keysOf({ spec: { workers: [{ rollout: { maxUnavailable: 1 } }] } }),
    ...parts.filter(({ path }) => /^docs\/(how-to|backups)/.test(path)).flatMap(({ text }) => keysOf(parse(text))),
    ...["authentication.issuers", "audit.webhook"].map(
      (key) => `spec.controlPlane.apiServer.${key}.certificateAuthority`,
    ),
  ];
  expect(new Set(listed)).toEqual(
    new Set([...used, ...charts, ...pools, ...options, "spec.terraform.backend.path", "spec.etcd.nodes.machineType"]),
  );
});

/** The paths of all keys in a value; the entries of a list have the list's own. */
function keysOf(value: unknown, path: readonly string[] = []): string[] {
  if (Array.isArray(value)) return value.flatMap((entry) => keysOf(entry, path));
  if (typeof value !== "object" || value === null) return [];
  // These have names that people choose.
  if (["labels", "requiredClaims", "extraArgs"].includes(path.at(-1) ?? "")) return [];
  return Object.entries(value).flatMap(([key, inner]) => [[...path, key].join("."), ...keysOf(inner, [...path, key])]);
}
