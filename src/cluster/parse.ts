import { clusterFile } from "./cluster-file.ts";
import { type ClusterSpec, clusterSpec } from "./cluster-spec.ts";
import { type Diagnostic, hasErrors } from "./diagnostic.ts";
import { controlPlane, replicaRules } from "./file/control-plane.ts";
import { endpoint } from "./file/endpoint/endpoint.ts";
import { etcd } from "./file/etcd.ts";
import { mirrors, needsNoNat } from "./file/mirrors/mirrors.ts";
import { network } from "./file/network.ts";
import { workers } from "./file/workers.ts";
import { diagnose } from "./problem.ts";
import { backupsHaveOwnBucket } from "./rules/backup.ts";
import { chartRules } from "./rules/charts.ts";
import { diskTypeFits } from "./rules/disk-type.ts";
import { limitRules } from "./rules/limits.ts";
import { monitoringRules } from "./rules/monitoring.ts";
import { metricsHaveNetwork, nodesHaveNetwork } from "./rules/pod-network.ts";
import { poolRules } from "./rules/pools.ts";
import { namesAreUnique, namesInSharedZones } from "./rules/replica-names.ts";
import { inSection, type Rule } from "./rules/rule.ts";
import { versionRules } from "./rules/versions.ts";
import { zonesInRegion } from "./rules/zones.ts";
import { readDocument } from "./yaml/document.ts";
import { findForeign } from "./yaml/foreign-file.ts";
import { readShape } from "./yaml/shape.ts";
import { locator, type Source, sourceOf } from "./yaml/source.ts";

const rules: readonly Rule[] = [
  zonesInRegion,
  namesInSharedZones,
  namesAreUnique,
  diskTypeFits,
  ...poolRules,
  ...limitRules,
  ...versionRules,
  nodesHaveNetwork,
  metricsHaveNetwork,
  (file) => {
    const etcd = file.spec?.etcd;
    // Whoever lists nodes means them, even if the topology is missing.
    const votes = etcd?.topology !== "external" && !(etcd !== undefined && "nodes" in etcd);
    return inSection("controlPlane", replicaRules[votes ? "stacked" : "external"])(file);
  },
  inSection("controlPlane", controlPlane.rules),
  inSection("etcd", etcd.rules),
  inSection("workers", workers.rules),
  (file) =>
    inSection(
      "network",
      network.rules,
    )(file).filter(
      ({ problem }) => problem.code !== "Q092" || !needsNoNat(file.spec?.mirrors, file.spec?.endpoint?.kind),
    ),
  inSection("endpoint", endpoint.rules),
  inSection("mirrors", mirrors.rules),
  chartRules,
  ...monitoringRules,
  backupsHaveOwnBucket,
];

/** A cluster file, parsed. `spec` is there exactly when no diagnostic is an error. */
export interface ParsedClusterFile {
  readonly spec?: ClusterSpec;
  /** In the file's order, each with a position inside the file. */
  readonly diagnostics: readonly Diagnostic[];
  /** Where things stand in the file, for findings that others make about it. */
  readonly source: Source;
}

/**
 * Parses the text of a cluster file, finds every mistake in it at once and fills in the defaults. `file` is only the
 * name that positions carry. Pure, never throws, and bounded in time for hostile text.
 */
export function parseClusterFile(text: string, file: string): ParsedClusterFile {
  const visible = text.replace(/^\uFEFF/, "");
  const locate = locator(visible, file);
  const { document, findings, lookAlike } = readDocument(visible);
  // Of a thousand files, the texts fit into memory easily and the documents do not; few are ever asked.
  const source = sourceOf(file, locate, () => readDocument(visible).document);
  const cause = (document && findForeign(document)) ?? lookAlike;
  if (cause !== undefined) return { diagnostics: [diagnose(cause.problem, locate(cause.offset))], source };
  const shape = document === undefined ? undefined : readShape(clusterFile, document);
  const here = sourceOf(file, locate, () => document);
  const draft = shape?.draft;
  const violations = draft === undefined ? [] : rules.flatMap((rule) => rule(draft));
  const diagnostics = [
    ...[...findings, ...(shape?.findings ?? [])].map(({ offset, problem }) => diagnose(problem, locate(offset))),
    ...violations.map(({ path, problem }) => diagnose(problem, here.positionOf(path))),
  ].toSorted(inFileOrder);
  if (document === undefined || draft === undefined || hasErrors(diagnostics)) return { diagnostics, source };
  // Compiling a parser takes longer than it saves, even for a thousand files.
  const spec = clusterSpec.parse(draft, { jitless: true });
  if (!diagnostics.some(({ code }) => code === "Q118")) return { spec, diagnostics, source };
  const charts = readShape(clusterFile, document, "yaml-1.2").draft?.spec?.addons?.charts ?? [];
  return { spec: { ...spec, yaml12Values: charts.map((chart) => chart?.values) }, diagnostics, source };
}

function inFileOrder(a: Diagnostic, b: Diagnostic): number {
  const byLine = (a.position?.line ?? 0) - (b.position?.line ?? 0);
  return byLine || (a.position?.column ?? 0) - (b.position?.column ?? 0) || a.code.localeCompare(b.code, "en");
}
