import { hasErrors } from "../../cluster/diagnostic.ts";
import { clip } from "../../cluster/printable.ts";
import type { Plan } from "../../plan/plan.ts";
import { folded, inlineCode, inlineText } from "../../report/markdown/markdown-text.ts";
import { counted } from "../../report/phrase/count-phrase.ts";
import { etcdPhrase } from "../../report/phrase/etcd-phrase.ts";
import { planPhrase } from "../../report/phrase/plan-phrase.ts";
import { planRisks } from "../../report/phrase/risk.ts";
import { riskKinds } from "../../report/risk/kind.ts";
import { hasSteps, type PlannedCluster } from "../planned.ts";

/** Risks that a row names. */
const mostRisks = 2;

/** An overview of several clusters, the greatest risk first, with at most so many rows; those that stay as they are, folded. */
export function clusterTable(clusters: readonly PlannedCluster[], rows: number): string {
  const changing = clusters.filter((cluster) => hasSteps(cluster) || isStuck(cluster));
  const ranked = changing.toSorted((a, b) => rankOf(a) - rankOf(b));
  const rest = ranked.length > rows ? [`| and ${ranked.length - rows} more | | | |`] : [];
  const head = ["| Cluster | Change | Risk | etcd afterwards |", "|---|---|---|---|"];
  const table = [...head, ...ranked.slice(0, rows).map(row), ...rest].join("\n");
  const unchanged = clusters.filter((cluster) => !changing.includes(cluster));
  const names = unchanged.slice(0, rows).map(nameOf).join(", ");
  const more = unchanged.length > rows ? ` and ${unchanged.length - rows} more` : "";
  const same = `${counted(unchanged.length, "cluster")} without changes`;
  return [...(changing.length === 0 ? [] : [table]), ...(names === "" ? [] : [folded(same, `${names}${more}`)])].join(
    "\n\n",
  );
}

/** Whether nothing can be done for a cluster, so that people have to. */
export function isStuck({ outcome }: PlannedCluster): boolean {
  return "trouble" in outcome || hasErrors(outcome.plan.diagnostics);
}

function risksOf({ outcome }: PlannedCluster) {
  return "trouble" in outcome ? [] : planRisks(outcome.plan);
}

/** By the worst risk; what cannot be applied comes first, and what risks nothing last. */
function rankOf(cluster: PlannedCluster): number {
  if (isStuck(cluster)) return -1;
  const kinds = Object.keys(riskKinds);
  const [worst] = risksOf(cluster);
  return worst === undefined ? kinds.length : kinds.indexOf(worst.kind);
}

function row(cluster: PlannedCluster): string {
  const { outcome } = cluster;
  const name = nameOf(cluster);
  if ("trouble" in outcome) return `| ${name} | ❌ not planned: ${inlineText(clip(outcome.trouble.message, 80))} | | |`;
  const { plan } = outcome;
  const phrase = inlineText(planPhrase(plan));
  if (isStuck(cluster)) return `| ${name} | ❌ ${phrase} | | |`;
  return `| ${name} | ${phrase} | ${riskCell(cluster)} | ${verdictCell(plan.verdict)} |`;
}

/** A file is shown only if it is not named after its cluster. */
function nameOf({ spec, file }: PlannedCluster): string {
  const isNamedAlike = /([^/]*)\.ya?ml$/.exec(file.file)?.[1] === spec.name;
  return isNamedAlike ? inlineText(spec.name) : `${inlineText(spec.name)} ${inlineCode(clip(file.file, 60))}`;
}

function riskCell(cluster: PlannedCluster): string {
  const kinds = [...new Set(risksOf(cluster).map(({ kind }) => kind))];
  const [worst] = kinds;
  if (worst === undefined) return "";
  const sign = riskKinds[worst].level === "danger" ? "🛑" : "⚠️";
  const more = kinds.length > mostRisks ? [`${kinds.length - mostRisks} more`] : [];
  return `${sign} ${[...kinds.slice(0, mostRisks).map((kind) => riskKinds[kind].does[0]), ...more].join(", ")}`;
}

function verdictCell(verdict: Plan["verdict"]): string {
  return verdict === null ? "no etcd" : etcdPhrase({ ...verdict, healthy: null });
}
