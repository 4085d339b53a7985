import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { findGo, goEnvironment } from "../go/go-toolchain.ts";

/** Google publishes its discovery documents in this Go module, under a BSD licence. */
const source = {
  path: "google.golang.org/api",
  version: "v0.318.0",
  sum: "h1:SEvUKgkILohoCfkG2eFXmyOHRBZEDOwR5YVky6CIw48=",
};

/** The APIs whose current version is not v1. */
const versions: Readonly<Record<string, string>> = { orgpolicy: "v2" };

/** The release of the module, for people. */
export const documentsSource = `${source.path} ${source.version}`;

/** A discovery document as Google writes it. */
export type Document = Readonly<Record<string, unknown>>;

/**
 * The discovery documents of some APIs, by the APIs' names. Go keeps the module in its cache, and compares it
 * with Go's checksum database; we compare it with the sum above. Throws BuildError where there is no Go.
 */
export async function readDocuments<Name extends string>(names: readonly Name[]): Promise<Record<Name, Document>> {
  await findGo("1.21", "a list of Google's methods");
  const download = ["mod", "download", "-json", `${source.path}@${source.version}`];
  // Outside any module, and so without the flag that forbids to name another one.
  const { stdout } = await promisify(execFile)("go", download, {
    cwd: tmpdir(),
    env: { ...goEnvironment(), GOFLAGS: "" },
  });
  const { Dir: directory, Sum: sum } = JSON.parse(stdout) as Record<string, string>;
  if (directory === undefined || sum !== source.sum)
    throw new Error(`${documentsSource} has the sum ${sum}, and not ${source.sum}`);
  const read = names.map(async (name) => {
    const text = await readFile(join(directory, name, versions[name] ?? "v1", `${name}-api.json`), "utf8");
    return [name, JSON.parse(text)] as const;
  });
  return Object.fromEntries(await Promise.all(read)) as Record<Name, Document>;
}
