import type { Diagnostic } from "../../cluster/diagnostic.ts";
import { digest } from "../../plan/digest.ts";
import type { DetailedStep, Plan } from "../../plan/plan.ts";
import { endpointPicture } from "../../topology/endpoint/endpoint.ts";
import type { Instance, Topology } from "../../topology/topology.ts";
import { isRecord } from "../diff/value-text.ts";
import { planRisks } from "../phrase/risk.ts";
import { riskKinds } from "../risk/kind.ts";
import { capacityChange } from "../workers/capacity.ts";
import { replacedPools } from "../workers/differences.ts";
import { toDiagnosticDocument } from "./diagnostic-document.ts";
import { formatVersion } from "./format-version.ts";
import type { PlanDocument, PlanDocuments } from "./plan-document.ts";

/** A plan in the public form that `schema/plan.schema.json` describes. Key order depends on nothing but the plan. */
export function toPlanDocument(plan: Plan): PlanDocument {
  const { steps, add, change, destroy } = plan.summary;
  return {
    formatVersion,
    cluster: plan.cluster,
    digest: plan.digest,
    stack: digest(plan, []),
    basis: plan.basis,
    summary: { steps, add, change, destroy },
    steps: plan.steps.map((step, at) => stepDocument(step, tailDigest(plan, at))),
    verdict: verdictDocument(plan.verdict),
    diagnostics: plan.diagnostics.map(toDiagnosticDocument),
    risks: planRisks(plan).map(({ kind, text }) => ({ kind, level: riskKinds[kind].level, text })),
    ...((plan.from?.pools?.length || plan.to?.pools?.length) && { workers: workersDocument(plan) }),
  };
}

function workersDocument(plan: Plan): NonNullable<PlanDocument["workers"]> {
  const pools = replacedPools(plan).map(({ name, differences }) => ({ name, differences: [...differences] }));
  return { ...capacityChange(plan), replacedPools: pools };
}

/**
 * JSON text with a line end: the plan itself for one plan, `{formatVersion, plans, diagnostics}` for a list, however
 * long. `diagnostics` are findings about files that have no plan.
 */
export function renderJson(plans: Plan | readonly Plan[], diagnostics: readonly Diagnostic[] = []): string {
  const document: PlanDocument | PlanDocuments = isList(plans)
    ? { formatVersion, plans: plans.map(toPlanDocument), diagnostics: diagnostics.map(toDiagnosticDocument) }
    : toPlanDocument(plans);
  return `${JSON.stringify(document, null, 2)}\n`;
}

/**
 * `renderJson` of a list of at least one plan, in parts, so that nobody has to hold all of it: each plan with what stands
 * before it, then the end.
 */
export const jsonList = {
  /** `index` counts from 0. */
  item(plan: Plan, index: number): string {
    const begin = index === 0 ? `{\n  "formatVersion": "${formatVersion}",\n  "plans": [\n` : ",\n";
    return `${begin}${indented(toPlanDocument(plan), "    ")}`;
  },
  end(diagnostics: readonly Diagnostic[]): string {
    const findings = indented(diagnostics.map(toDiagnosticDocument), "  ").trimStart();
    return `\n  ],\n  "diagnostics": ${findings}\n}\n`;
  },
};

function indented(value: unknown, indent: string): string {
  // Not by a pattern of lines: U+2028 in a text ends a line there, and is data in JSON.
  return `${indent}${JSON.stringify(value, null, 2).replaceAll("\n", `\n${indent}`)}`;
}

function tailDigest(plan: Plan, at: number): string {
  return at === 0 ? plan.digest : digest(plan, plan.steps.slice(at));
}

function stepDocument(step: DetailedStep, digest: string): PlanDocument["steps"][number] {
  return {
    id: step.id,
    kind: step.kind,
    subject: step.subject,
    title: step.title,
    digest,
    before: topologyDocument(step.before),
    after: topologyDocument(step.after),
    etcd: { before: etcdDocument(step.etcd.before), after: etcdDocument(step.etcd.after) },
    endpoint: { interruption: step.endpoint.interruption, reason: step.endpoint.reason },
    changes: step.changes.map((change) => ({
      address: change.address,
      actions: [...change.actions],
      before: change.before === null ? null : sortedRecord(change.before),
      after: change.after === null ? null : sortedRecord(change.after),
      afterUnknown: sortedRecord(change.afterUnknown),
    })),
    gates: step.gates.map(({ when, check, subject }) => ({ when, check, subject })),
  };
}

function topologyDocument(topology: Topology | null): PlanDocument["steps"][number]["before"] {
  if (topology === null) return null;
  const { backends, address } = endpointPicture(topology);
  return {
    replicas: topology.replicas.map(instanceDocument),
    ...(topology.etcdNodes && { etcdNodes: topology.etcdNodes.map(instanceDocument) }),
    members: [...topology.members],
    backends: [...backends],
    address: address.on === "replica" ? { on: address.on, name: address.name } : { on: address.on },
  };
}

function instanceDocument({ name, zone, etcdVersion }: Instance) {
  return { name, zone, ...(etcdVersion === undefined ? {} : { etcdVersion }) };
}

function etcdDocument({ voters, quorum, tolerates, healthy }: DetailedStep["etcd"]["before"]) {
  return { voters, quorum, tolerates, healthy };
}

function verdictDocument(verdict: Plan["verdict"]): PlanDocument["verdict"] {
  if (verdict === null) return null;
  const { voters, quorum, tolerates, zoneLoss } = verdict;
  const zones = Object.entries(zoneLoss).sort(([a], [b]) => (a < b ? -1 : 1));
  return { voters, quorum, tolerates, zoneLoss: Object.fromEntries(zones) };
}

function sortedRecord(record: Readonly<Record<string, unknown>>): Record<string, unknown> {
  return Object.fromEntries(
    Object.keys(record)
      .sort()
      .map((key) => [key, sorted(record[key])]),
  );
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  return isRecord(value) ? sortedRecord(value) : value;
}

function isList(plans: Plan | readonly Plan[]): plans is readonly Plan[] {
  return Array.isArray(plans);
}
