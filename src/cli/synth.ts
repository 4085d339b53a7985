import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { diagnosticsOf, readClusterFiles, specOf } from "../adapters/cluster-files.ts";
import { hasErrors } from "../cluster/diagnostic.ts";
import { standaloneControlPlane } from "../constructs/desired.ts";
import { stackSettings, synth } from "../constructs/synth.ts";
import type { ExitCode } from "./exit.ts";
import { collectGarbageEarly } from "./launch/gc-flags.ts";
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
  collectGarbageEarly(files.length);
  for (const spec of files.map(specOf)) {
    const directory = join(out, "stacks", spec.name);
    const json = synth(stackSettings(spec), standaloneControlPlane(spec, existing));
    // Nothing else waits for this thread, and handing a thousand small files to others takes longer than writing them.
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, "cdk.tf.json"), `${JSON.stringify(json, null, 2)}\n`);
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
