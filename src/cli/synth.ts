import { appendFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { diagnosticsOf, readClusterFiles, specOf } from "../adapters/cluster-files.ts";
import { hasErrors } from "../cluster/diagnostic.ts";
import { standaloneControlPlane } from "../constructs/desired.ts";
import { stackSettings, synth, type TerraformJson } from "../constructs/synth.ts";
import type { ExitCode } from "./exit.ts";
import { noFiles } from "./no-files.ts";
import { type Screen, tellDiagnostics } from "./screen.ts";

export interface SynthOptions {
  readonly out: string;
  /** Leaves out the permissions that only a creation needs. */
  readonly existing?: boolean;
}

/** `quorate synth`: the Terraform configuration of each cluster, laid out as `cdktf synth` does. */
export async function synthFiles(
  paths: readonly string[],
  { out, existing = false }: SynthOptions,
  screen: Screen,
): Promise<ExitCode> {
  const files = await readClusterFiles(paths);
  if (files.length === 0) return noFiles(screen);
  const diagnostics = diagnosticsOf(files);
  tellDiagnostics(screen, diagnostics, files);
  if (hasErrors(diagnostics)) return 1;
  const write = configurationWriter();
  for (const spec of files.map(specOf)) {
    const directory = join(out, "stacks", spec.name);
    const json = synth(stackSettings(spec), standaloneControlPlane(spec, existing));
    // Nothing else waits for this thread, and handing a thousand small files to others takes longer than writing them.
    mkdirSync(directory, { recursive: true });
    write(join(directory, "cdk.tf.json"), json);
    screen.print(`${join(directory, "cdk.tf.json")}\n`);
  }
  if (!existing)
    screen.tell(
      "`terraform apply` creates the cluster. Its instances can read and write its secrets in Secret Manager until you run `quorate apply`, or apply the output of `quorate synth --existing`.\n",
    );
  screen.tell(
    "Do not apply this by hand on an existing cluster: that could lose etcd's quorum. `quorate apply` takes one safe step at a time.\n",
  );
  return 0;
}

/** Returns a function that writes a configuration as indented JSON. The local values hold the startup script, and are encoded once for all. */
function configurationWriter(): (file: string, json: TerraformJson) => void {
  let last: { locals: unknown; ending: Buffer } | undefined;
  return (file, { locals, ...rest }) => {
    if (last === undefined || !isDeepStrictEqual(locals, last.locals))
      last = { locals, ending: Buffer.from(locals ? `,${JSON.stringify({ locals }, null, 2).slice(1)}\n` : "\n}\n") };
    writeFileSync(file, JSON.stringify(rest, null, 2).slice(0, -"\n}".length));
    appendFileSync(file, last.ending);
  };
}
