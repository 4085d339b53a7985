import { readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { buildOnce } from "../../scripts/go/build-once.ts";
import { goBuild } from "../../scripts/go/go-build.ts";
import { goSources } from "../../scripts/go/go-sources.ts";
import { findGo, requiredGoVersion } from "../../scripts/go/go-toolchain.ts";

const log = (line: string) => void process.stderr.write(`${line}\n`);

/** The program of a folder with go.mod, go.sum and main.go, built once into the user's cache. Throws BuildError. */
export async function goProgram(directory: string, what: string): Promise<string> {
  const [goMod = "", goSum] = await Promise.all(
    ["go.mod", "go.sum"].map((file) => readFile(join(directory, file), "utf8")),
  );
  const kind = basename(directory);
  const go = await findGo(requiredGoVersion(goMod), what);
  const home = await buildOnce({
    what,
    kind,
    inputs: [goMod, goSum, await goSources(directory), go],
    log,
    build: (draft) =>
      goBuild({
        what,
        moduleDirectory: directory,
        packages: ["."],
        output: join(draft, kind),
        flags: ["-trimpath"],
        log,
      }),
  });
  return join(home, kind);
}
