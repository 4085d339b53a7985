import { existsSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { commandSyntax } from "../../test/compatibility/command-syntax.ts";
import { type RecordedRun, type Surface, unpack } from "../../test/compatibility/release.ts";
import type { ReleasedProgram } from "./released-program.ts";

const published = [
  ...["examples/**/*.{yaml,yml}", "schema/*.json"],
  ...["action.yml", "package.json", ".github/workflows/clusters.yml"],
];
const [one, three] = ["examples/demo/one-replica.yaml", "examples/demo/three-replicas.yaml"];
const commandLines = [
  `validate ${three}`,
  "validate broken.yaml",
  "validate missing.yaml",
  "validate broken.yaml --format json",
  `plan ${three} --from ${three}`,
  `plan ${three} --from ${one}`,
  `plan broken.yaml --from ${one}`,
  `plan ${three} --from ${one} --format json`,
  `plan ${one} --from ${three} --format json`,
  `plan ${three} --from ${one} --format markdown`,
  `add ${one} c d --dry-run`,
  `remove ${three} c d --dry-run`,
  `remove ${three} nobody --dry-run`,
];

/** Records the files, commands, codes and exports of a release, and its answers to commands that need no cloud. */
export async function recordSurface(program: ReleasedProgram): Promise<Surface> {
  const { source } = program;
  const read = (path: string): string => readFileSync(join(source, path), "utf8");
  const paths = globSync(published, { cwd: source }).sort();
  const files = {
    ...Object.fromEntries(paths.map((path) => [path, read(path)])),
    "broken.yaml": read(three).replace("region:", "regions:"),
  };
  await unpack(files, program.folder);
  const runs: RecordedRun[] = [];
  for (const args of commandLines.map((line) => line.split(" "))) {
    const { code, stdout, stderr } = await program.run(args);
    if (!/unknown (option|command)/.test(stderr)) runs.push({ args, code, stdout });
  }
  // biome-ignore lint/plugin: these modules are of another release, outside this checkout
  const load = (path: string) => import(join(source, "src", path));
  const hasConstructs = existsSync(join(source, "src/constructs/index.ts"));
  return {
    files,
    commands: commandSyntax((await load("cli/program.ts")).program({ width: 80 }, () => {})),
    diagnostics: (await load("cluster/codes.ts")).codes,
    exports: hasConstructs ? Object.keys(await load("constructs/index.ts")) : [],
    runs,
  };
}
