import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type ClusterFile, diagnosticsOf, readClusterFile, specOf } from "../../adapters/cluster-files.ts";
import { placedPlan } from "../../adapters/placed-plan.ts";
import { quorateFolder } from "../../adapters/quorate-folder.ts";
import { hasErrors } from "../../cluster/diagnostic.ts";
import { compareSpecs } from "../../propose/compare-specs.ts";
import { renderRehearsalJson } from "../../rehearse/json.ts";
import { renderRehearsalPage } from "../../rehearse/page.ts";
import { renderReport } from "../../rehearse/report.ts";
import { renderTimeline } from "../../rehearse/timeline.ts";
import { judge } from "../../rehearse/verdict.ts";
import { headingOf } from "../../report/html/html.ts";
import { html, type Markup } from "../../report/html/markup.ts";
import { planSection } from "../../report/html/plan-section.ts";
import type { ExitCode } from "../exit.ts";
import { findLab, LabError, requireCheckout } from "../local/lab.ts";
import { type Screen, tellDiagnostics } from "../screen.ts";
import { writePage } from "../write-page.ts";
import { type PerformOptions, perform } from "./perform.ts";
import { RehearsalLab } from "./rehearsal-lab.ts";
import { rehearsedPart } from "./rehearsed-part.ts";
import { needsUpgrades, rehearsedVersions } from "./rehearsed-versions.ts";

export interface RehearseOptions extends PerformOptions {
  /** The cluster file as it is now; nothing: the rehearsal creates the cluster. */
  readonly from?: string;
  /** Where report.md, report.json and timeline.svg are written. */
  readonly out?: string;
  /** Where report, timeline and plan are written as a page for browsers. */
  readonly html?: string;
}

/**
 * `quorate rehearse`: the plan's steps on real control planes of this machine, with clients that write and read all the
 * time. Answers 0 when nothing was lost, nothing stale was read, workloads did their exercises and the cluster came to what the file asks for.
 */
export async function rehearseFile(path: string, options: RehearseOptions, screen: Screen): Promise<ExitCode> {
  requireCheckout();
  // Each by itself: two files of one cluster are a mistake anywhere else.
  const [next, present] = [
    await readClusterFile(path),
    options.from === undefined ? undefined : await readClusterFile(options.from),
  ];
  const [was, is] = present?.spec && next.spec ? rehearsedVersions(present.spec, next.spec) : [];
  const wanted = rehearsedPart(next, { ...options, versions: is });
  const from = present && rehearsedPart(present, { ...options, versions: was });
  const files = from === undefined ? [wanted] : [wanted, from];
  tellDiagnostics(screen, diagnosticsOf(files), files);
  if (files.some(({ diagnostics }) => hasErrors(diagnostics))) return 1;
  if (from !== undefined && specOf(from).name !== specOf(wanted).name)
    throw new LabError(`${from.file} and ${wanted.file} describe different clusters.`, "Use files of the same cluster");
  // Workloads need a cluster before anything happens to it.
  const before = from ?? (options.workloads ? wanted : undefined);
  const leftOut = [...new Set(diagnosticsOf(files).flatMap(({ code, message }) => (code === "Q136" ? [message] : [])))];
  const parts = await findLab(
    screen,
    options.workloads ? "machines" : "namespaces",
    files.map(specOf).some(needsUpgrades),
  );
  const lab = await RehearsalLab.open(join(quorateFolder("."), "rehearsal"), parts);
  try {
    const rehearsal = { ...(await perform(lab, wanted, before, options, (line) => screen.tell(`${line}\n`))), leftOut };
    const report = renderReport(rehearsal);
    screen.print(`\n${report}`);
    if (options.out !== undefined) {
      await mkdir(options.out, { recursive: true });
      await writeFile(join(options.out, "report.md"), report);
      await writeFile(join(options.out, "report.json"), renderRehearsalJson(rehearsal));
      await writeFile(join(options.out, "timeline.svg"), renderTimeline(rehearsal));
    }
    const isWritten =
      options.html === undefined ||
      (await writePage(options.html, renderRehearsalPage(rehearsal, changeOf(wanted, before)), screen));
    return judge(rehearsal).passed && isWritten ? 0 : 1;
  } finally {
    await lab.close();
  }
}

/** The plan of what was rehearsed. */
function changeOf(wanted: ClusterFile, from: ClusterFile | undefined): Markup {
  const plan = placedPlan(wanted, compareSpecs(from === undefined ? null : specOf(from), specOf(wanted)));
  return html`<h2>${headingOf(plan)}</h2>\n${planSection(plan)}`;
}
