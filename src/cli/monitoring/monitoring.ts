import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { stringify } from "yaml";
import { diagnosticsOf, isBad, readClusterFile, specOf } from "../../adapters/cluster-files.ts";
import dashboard from "../../monitoring/dashboard.json" with { type: "json" };
import { ruleGroups } from "../../monitoring/rules.ts";
import { scrapeConfigs } from "../../monitoring/targets.ts";
import { RunError } from "../../workflow/run-error.ts";
import type { ExitCode } from "../exit.ts";
import { type Screen, tellDiagnostics } from "../screen.ts";
import { writePage } from "../write-page.ts";

/** `quorate monitoring` (C6): writes targets, rules and dashboard for a Prometheus of one's own. */
export async function monitoring(path: string, { out }: { readonly out: string }, screen: Screen): Promise<ExitCode> {
  const file = await readClusterFile(path);
  tellDiagnostics(screen, diagnosticsOf([file]), [file]);
  if (isBad(file)) return 1;
  const spec = specOf(file);
  if (spec.addons.monitoring === undefined)
    throw new RunError(
      "refused",
      `The instances of ${spec.name} serve no metrics, because ${path} has no spec.addons.monitoring`,
      "Add `monitoring: { install: false, allowedCidrs: [RANGE_OF_PROMETHEUS] }` to spec.addons, and apply it",
    );
  const yaml = (value: object) => stringify(value, { lineWidth: 0 });
  const files = {
    [`${spec.name}.scrape.yaml`]: yaml({ scrape_configs: scrapeConfigs(spec) }),
    "quorate.rules.yaml": yaml({ groups: ruleGroups() }),
    "quorate.dashboard.json": `${JSON.stringify(dashboard, null, 2)}\n`,
  };
  // If the folder cannot be made, writing the first file says why.
  await mkdir(out, { recursive: true }).catch(() => undefined);
  for (const [name, text] of Object.entries(files)) if (!(await writePage(join(out, name), text, screen))) return 1;
  return 0;
}
