import { ClusterAccess } from "../adapters/cluster-access.ts";
import { type ClusterFile, diagnosticsOf, readClusterFiles, specOf } from "../adapters/cluster-files.ts";
import { hasErrors } from "../cluster/diagnostic.ts";
import { printable } from "../cluster/printable.ts";
import { examine } from "../doctor/examine.ts";
import type { Finding } from "../doctor/finding.ts";
import type { Role } from "../doctor/permissions.ts";
import type { Subject } from "../doctor/subject.ts";
import { counted } from "../report/phrase/count-phrase.ts";
import { renderChecklist } from "../report/terminal/checklist.ts";
import type { ExitCode } from "./exit.ts";
import { noFiles } from "./no-files.ts";
import { type Screen, tellDiagnostics } from "./screen.ts";
import { whileWaiting } from "./terminal/while-waiting.ts";

export interface DoctorOptions {
  /** The identity of the workflows that plan, or of those that apply; whoever runs this, who applies, where nothing is said. */
  readonly role?: Role;
  readonly grants?: boolean;
  readonly format: "text" | "json";
}

/** `quorate doctor` (D12): what is missing in the projects of clusters, all at once, each with the command that mends it. */
export async function doctor(paths: readonly string[], options: DoctorOptions, screen: Screen): Promise<ExitCode> {
  const files = await readClusterFiles(paths);
  if (files.length === 0) return noFiles(screen);
  const diagnostics = diagnosticsOf(files);
  tellDiagnostics(screen, diagnostics, files);
  if (hasErrors(diagnostics)) return 1;
  const access = new ClusterAccess(process.env, process.cwd());
  const examined: { readonly subject: Subject; readonly findings: readonly Finding[] }[] = [];
  for (const file of files) {
    const subject = subjectOf(file, options);
    const answers = await whileWaiting(`Checking the project ${subject.spec.project}`, access.project(subject), screen);
    const findings = examine(subject, answers);
    examined.push({ subject, findings });
    if (options.format === "text") print(subject, findings, screen);
  }
  if (options.format === "json") screen.print(`${JSON.stringify(examined.map(documentOf), null, 2)}\n`);
  return examined.some(({ findings }) => missingIn(findings) > 0) ? 1 : 0;
}

function subjectOf(file: ClusterFile, { role, grants = false }: DoctorOptions): Subject {
  return {
    spec: specOf(file),
    file: file.file,
    role: role ?? "apply",
    workflow: role !== undefined,
    allGrants: grants,
  };
}

function print({ spec, file, role, workflow }: Subject, findings: readonly Finding[], screen: Screen): void {
  const who = workflow ? `the workflows that ${role}` : "a manual apply";
  screen.print(`${spec.name} in the project ${spec.project}, for ${who}:\n\n${renderChecklist(findings, screen)}\n`);
  const count = missingIn(findings);
  const again = printable(`quorate doctor ${file}${workflow ? ` --role ${role}` : ""}`);
  const next = workflow ? "" : ` Next: quorate apply ${printable(file)}`;
  screen.print(
    count === 0
      ? `Nothing is missing, as far as could be checked.${next}\n`
      : `${counted(count, "thing")} ${count === 1 ? "is" : "are"} missing. Run the commands above from top to bottom, then again: ${again}\n`,
  );
}

function documentOf({ subject, findings }: { readonly subject: Subject; readonly findings: readonly Finding[] }) {
  const { spec, file, role, workflow } = subject;
  const shown = findings.map(({ apiOff: _, ...finding }) => finding);
  return { file, cluster: spec.name, project: spec.project, role, workflow, findings: shown };
}

function missingIn(findings: readonly Finding[]): number {
  return findings.filter(({ state }) => state === "missing").length;
}
