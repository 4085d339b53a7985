import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";

/** The texts of all Go files below a folder, by their paths from it, in a fixed order: for the key of a build. */
export async function goSources(directory: string): Promise<Record<string, string>> {
  const files = (await readdir(directory, { recursive: true })).filter((file) => file.endsWith(".go")).sort();
  return Object.fromEntries(
    await Promise.all(files.map(async (file) => [file, await readFile(join(directory, file), "utf8")])),
  );
}
