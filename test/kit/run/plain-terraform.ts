import type { Wanted } from "../cluster/cluster-text.ts";
import type { Ended } from "./run.ts";
import type { Workbench } from "./workbench.ts";

/** Writes the cluster file, then runs `quorate synth`, `terraform init` and one `terraform apply`. Returns the apply's output. */
export async function applyPlainly(
  bench: Workbench,
  wanted: Wanted,
  ...synthFlags: readonly string[]
): Promise<string> {
  const file = await bench.write(wanted);
  succeeded(await bench.quorate(["synth", file, "--out", bench.workFolder("plain"), ...synthFlags]));
  const stack = `plain/stacks/${wanted.name ?? "life"}`;
  succeeded(await bench.terraform(["init", "-input=false", "-no-color"], stack));
  return succeeded(await bench.terraform(["apply", "-auto-approve", "-input=false", "-no-color"], stack));
}

function succeeded({ code, stdout, stderr }: Ended): string {
  if (code !== 0) throw new Error(`The command ended with ${code}:\n${stdout}\n${stderr}`);
  return stdout;
}
