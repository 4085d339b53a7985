import type { Gate } from "../../../src/plan/gate.ts";
import type { Plan } from "../../../src/plan/plan.ts";
import type { ChangePlan, Step } from "../../../src/plan/step.ts";
import { headlineOf, verdictOf } from "../../../src/report/phrase/risk.ts";
import { endpointPicture } from "../../../src/topology/endpoint/endpoint.ts";
import { allInstances } from "../../../src/topology/fleet.ts";
import { sorted } from "../../../src/topology/sorted.ts";
import type { Instance, Topology } from "../../../src/topology/topology.ts";
import { stack } from "../../kit/cluster/cluster-fixture.ts";

/** What a reviewer reads first of a plan from this topology: what happens, and what it risks. */
function verdictLines(plan: ChangePlan, from: Topology | null): string[] {
  if (plan.steps.length === 0) return [];
  const steps = plan.steps.map((step) => ({ ...step, changes: [] }));
  const summary = { steps: steps.length, add: 0, change: 0, destroy: 0 };
  const to = steps.at(-1)?.after ?? null;
  const whole: Plan = { ...plan, steps, summary, from, to, basis: "verified", stack, digest: "" };
  const { level, text } = verdictOf(whole);
  return [headlineOf(whole), `${level}: ${text}`];
}

/** A plan from this topology: its verdict, one line for each step, and its diagnostics. */
export function planLines(plan: ChangePlan, from: Topology | null, most = plan.steps.length): string[] {
  const { steps, diagnostics } = plan;
  const lines = steps
    .slice(0, most)
    .map(
      ({ id, kind, subject, after, endpoint }) =>
        `${id} ${kind} ${short(subject)}: ${after === null ? "nothing is left" : shape(after)}` +
        (endpoint.interruption === "none" ? "" : ` (${endpoint.interruption})`),
    );
  const more = steps.length > lines.length ? [`… and ${steps.length - lines.length} more`] : [];
  const said = diagnostics.map(({ severity, code, message }) => `${severity} ${code}: ${message}`);
  const all = [...verdictLines(plan, from), ...lines, ...more, ...said];
  return all.length === 0 ? ["nothing to do"] : all;
}

/** What a plan's line does not say of a step: its title, what it does to etcd, and what it waits for. */
export function stepLines({ id, title, before, after, etcd, gates }: Step): string[] {
  const was = before === null ? [] : allInstances(before).map(({ name }) => name);
  const created = after === null ? [] : allInstances(after).filter(({ name }) => !was.includes(name));
  const change = (count: "voters" | "quorum" | "tolerates") => `${count} ${etcd.before[count]} → ${etcd.after[count]}`;
  return [
    `${id}: ${title}`,
    ...created.map(({ name, role }) => `  creates ${short(name)}, which is to ${role}`),
    `  etcd: ${change("voters")}, ${change("quorum")}, ${change("tolerates")}`,
    `  before: ${gateList(gates, "before")}`,
    `  after: ${gateList(gates, "after")}`,
  ];
}

function gateList(gates: readonly Gate[], when: Gate["when"]): string {
  const listed = gates.filter((gate) => gate.when === when).map(({ check, subject }) => `${check} ${short(subject)}`);
  return listed.length === 0 ? "-" : listed.join(", ");
}

/** A topology in one line, with whatever is not as at rest. */
export function state(topology: Topology | null): string {
  if (topology === null) return "now: nothing";
  const { orphans, remove, secretAccess, outdated } = topology;
  const instances = allInstances(topology);
  const those = (is: (instance: Instance) => boolean) => instances.filter(is).map(({ name }) => name);
  const facts = [
    ...balancer(topology),
    fact("to remove", remove),
    fact(
      "unprotected",
      those((replica) => !replica.deletionProtection),
    ),
    fact(
      "marked",
      those((replica) => replica.markedForReplacement === true),
    ),
    fact(
      "lacking metadata",
      those((replica) => replica.lacks !== undefined),
    ),
    fact(
      "stopped",
      those((replica) => !replica.running),
    ),
    outdated === undefined ? "" : `as an earlier release made it: ${outdated.join(", ")}`,
    ...orphans.map(({ name, address, etcdDisk }) => {
      const parts = [...(etcdDisk === undefined ? [] : ["disk"]), ...(address ? ["address"] : [])];
      return `left of ${short(name)}: ${parts.join(" and ")}`;
    }),
    { write: "secrets writable", handover: "secrets writable until the handover", read: "secrets readable", none: "" }[
      secretAccess
    ],
  ].filter((text) => text !== "");
  return [`now: ${shape(topology)}`, ...facts].join(" | ");
}

/** Where the load balancer or its groups are not all there, or more of them than the backends and replicas need. */
function balancer({ replicas, endpoint }: Topology): string[] {
  if (endpoint.kind !== "external") return [];
  const { backends, groups, healthCheck, backendService } = endpoint;
  const used = sorted(replicas.map(({ zone }) => zone));
  const needed = backends.length > 0;
  const zones = sorted(replicas.filter(({ name }) => backends.includes(name)).map(({ zone }) => zone));
  const service = backendService === null ? "no backend service" : `backend service to ${list(backendService.zones)}`;
  return [
    healthCheck === needed ? "" : healthCheck ? "health check" : "no health check",
    needed === (backendService !== null) && same(backendService?.zones ?? zones, zones) ? "" : service,
    same(groups, used) ? "" : `groups ${list(groups)}`,
  ];
}

function shape(topology: Topology): string {
  const { replicas, etcdNodes, members } = topology;
  const nodes = etcdNodes === undefined ? "" : `nodes ${list(etcdNodes.map(({ name }) => name))} | `;
  const { backends, address } = endpointPicture(topology);
  const holder = address.on === "replica" ? short(address.name) : address.on === "loadBalancer" ? "balancer" : "nobody";
  return `${nodes}replicas ${list(replicas.map(({ name }) => name))} | members ${list(members)} | backends ${list(backends)} | IP on ${holder}`;
}

function fact(what: string, names: readonly string[]): string {
  return names.length === 0 ? "" : `${what} ${list(names)}`;
}

function list(names: readonly string[]): string {
  return names.map(short).join(" ") || "-";
}

/** A replica or a zone by its short name. */
function short(name: string): string {
  return name.replace(/^(prod|europe-west1)-/, "");
}

function same(a: readonly string[], b: readonly string[]): boolean {
  return a.join() === b.join();
}
