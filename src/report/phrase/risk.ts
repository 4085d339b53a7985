import type { Code } from "../../cluster/codes.ts";
import { type Diagnostic, hasErrors } from "../../cluster/diagnostic.ts";
import type { Basis, Plan } from "../../plan/plan.ts";
import { traits } from "../../plan/step.ts";
import { isBegun } from "../../topology/observe-begun.ts";
import { isVacant } from "../../topology/restore/remains.ts";
import type { Topology } from "../../topology/topology.ts";
import { lostAddress, widenedAccess, widenedMetrics } from "../risk/access.ts";
import { lostAddOns } from "../risk/add-ons.ts";
import { replacedAgents } from "../risk/agents.ts";
import { changedOptions } from "../risk/api-server.ts";
import { changedBackups } from "../risk/backups.ts";
import { changedCharts } from "../risk/charts.ts";
import { deletedDisks, deletedVolumes, disksOf } from "../risk/data.ts";
import { type KindEntry, type RiskKind, riskKinds, type Stake } from "../risk/kind.ts";
import { changedMirrors } from "../risk/mirrors.ts";
import { lostNodes } from "../risk/nodes.ts";
import { unplacedPods } from "../risk/placement.ts";
import { changedPools } from "../risk/pools.ts";
import { fatalLoss, lostRedundancy, survivesAnyZone, zonesPhrase } from "../risk/redundancy.ts";
import { lostByRestore, restoreOf } from "../risk/restore.ts";
import { interruptions, liftedProtection, restarts, revertedDrift } from "../risk/steps.ts";
import { versionChanges } from "../upgrade/upgrade.ts";
import { counted } from "./count-phrase.ts";
import { planPhrase } from "./plan-phrase.ts";

/** How a plan stands, or what it puts at stake, in one sentence without a full stop. */
export interface Risk extends Omit<Stake, "kind"> {
  readonly level: "good" | "caution" | "danger";
  /** undefined where nothing is at stake, and where the change is refused. */
  readonly kind?: RiskKind;
}

/** A plan's warnings that name a risk. All others are advice about the file, or explain a step. */
const announced = new Map<string, RiskKind>([
  ["Q058", "twoVoters"],
  ["Q085", "refusal"],
  ["Q086", "access"],
  ["Q089", "closing"],
] satisfies [Code, RiskKind][]);

/** What a reviewer must know before the details (R18), worst first; empty if the plan puts nothing at stake. */
export function planRisks(plan: Plan): readonly (Risk & { readonly kind: RiskKind })[] {
  if (hasErrors(plan.diagnostics) || plan.steps.length === 0) return [];
  const order = Object.keys(riskKinds);
  return stakes(plan)
    .toSorted((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind))
    .map((stake) => ({ ...stake, level: riskKinds[stake.kind].level }));
}

/** The one line that says what a plan risks: its worst risk, or why it is safe. */
export function verdictOf(plan: Plan): Risk {
  if (hasErrors(plan.diagnostics)) return { level: "danger", text: "Refused: nothing can be applied" };
  if (plan.steps.length === 0) return { level: "good", text: `No changes: ${unchanged[plan.basis]}` };
  const [worst] = planRisks(plan);
  if (worst !== undefined) return worst;
  if (existing(plan) !== null || plan.to === null) {
    return { level: "good", text: `Safe: no interruption${zonesPhrase(plan)}` };
  }
  const shape = survivesAnyZone(plan.to)
    ? ": it survives the loss of any one zone"
    : ` without high availability: ${fatalLoss(plan.to)}`;
  return { level: "good", text: `New cluster${shape}` };
}

/**
 * What happens and the worst that comes of it, in a few words that follow the cluster's name: "grow from 1 to 3 replicas
 * (+prod-c, +prod-d), with a brief interruption".
 */
export function headlineOf(plan: Plan): string {
  const phrase = planPhrase(plan);
  const [error, ...others] = plan.diagnostics.filter(({ severity }) => severity === "error");
  if (error !== undefined) {
    return `${phrase}: ${error.message}${others.length === 0 ? "" : `; and ${counted(others.length, "more error")}`}`;
  }
  if (plan.steps.length === 0 || plan.to === null) return phrase;
  const endings = planRisks(plan).flatMap(({ kind }) => {
    const { ending }: KindEntry = riskKinds[kind];
    return ending === undefined ? [] : [ending];
  });
  const [ending = existing(plan) === null ? creationEnding(plan.to) : "without interruption"] = endings;
  const { ending: stop } = riskKinds.workloads;
  return `${phrase}, ${ending}${ending !== stop && endings.includes(stop) ? `, ${stop}` : ""}`;
}

function creationEnding(to: Topology): string {
  return survivesAnyZone(to) ? "highly available" : "without high availability";
}

/** What was compared, where nothing differs. */
const unchanged = {
  spec: "the old and new files describe the same cluster",
  state: "Terraform's stored state matches the cluster file",
  verified: "the control plane matches the cluster file",
} satisfies Record<Basis, string>;

function stakes(plan: Plan): readonly Stake[] {
  const { steps, to } = plan;
  const from = existing(plan);
  if (to === null) return [deletion(from), ...deletedVolumes(steps)];
  return [
    ...lostByRestore(plan),
    ...interruptions(steps),
    ...widenedAccess(from, to),
    ...changedOptions(from, to),
    ...changedPools(from, to),
    ...changedCharts(from, to),
    ...(from === null
      ? []
      : [
          ...lostAddress(from, to),
          ...widenedMetrics(from, to),
          ...lostAddOns(from, to),
          ...changedMirrors(from, to),
          ...(restoreOf(plan) === undefined ? versionChanges(from, to).map(({ stake }) => stake) : []),
          ...replacedAgents(from, to),
          ...changedBackups(from, to),
          ...unplacedPods(from, to),
          ...lostNodes(from, to),
          ...lostRedundancy(from, to),
          ...liftedProtection(from, to),
          ...deletedDisks(
            steps.filter((step) => !traits(step).wholeCluster),
            to,
          ),
        ]),
    ...restarts(steps),
    ...revertedDrift(steps),
    ...plan.diagnostics.flatMap(announcement),
  ];
}

/** The cluster before the plan; null where there is none, or only what an interrupted creation has left, or it has no instances. */
function existing({ from }: Plan): Plan["from"] {
  return from === null || isBegun(from) || isVacant(from) ? null : from;
}

function deletion(from: Plan["from"]): Stake {
  const disks = disksOf(from);
  if (disks.length === 0) return { kind: "deletion", text: "Deletes what is left of the cluster" };
  return { kind: "deletion", text: `Deletes the cluster and its data: ${disks.join(", ")}, boot disks and the IP` };
}

function announcement({ code, message, remedy }: Diagnostic): readonly Stake[] {
  const kind = announced.get(code);
  return kind === undefined ? [] : [{ kind, text: message, code, remedy }];
}
