import { readdir, realpath, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Diagnostic } from "../../cluster/diagnostic.ts";
import { diagnose, type Problem } from "../../cluster/problem.ts";
import { codeOf, mostBytes, readText, unreadable } from "../read-text.ts";

const mostFiles = 1000;

/** A file of another tool that cannot be read. */
export class UnreadableError extends Error {
  readonly remedy: string;
  readonly diagnostic: Diagnostic;

  constructor(file: string, problem: Problem) {
    super(problem.message);
    this.name = "UnreadableError";
    this.remedy = problem.remedy;
    this.diagnostic = diagnose(problem, { file, line: 1, column: 1 });
  }
}

const tooLarge: Problem = {
  code: "Q005",
  message: `The files to import have more than 1 MiB together, or are more than ${mostFiles}`,
  remedy: "Name only the cluster's configuration",
};

interface TextFile {
  readonly file: string;
  readonly text: string;
}

/** Reads the files of one import, within limits for all of them together. Each method throws an UnreadableError. */
export class ImportFiles {
  #bytes = 0;
  #entries = 0;

  async read(file: string): Promise<TextFile> {
    // Inventories often share their variables by symbolic links.
    const real = await realpath(file).catch(() => file);
    const read = readText(real, dirname(real));
    if ("problem" in read) throw new UnreadableError(file, read.problem.code === "Q005" ? tooLarge : read.problem);
    this.#bytes += Buffer.byteLength(read.text);
    if (this.#bytes > mostBytes) throw new UnreadableError(file, tooLarge);
    return { file, text: read.text };
  }

  /** Reads what Ansible would in a folder of variables, in its order. A missing folder has no files. */
  async readFolder(folder: string): Promise<TextFile[]> {
    const names = await readdir(folder).catch((error: unknown) => {
      if (codeOf(error) === "ENOENT") return [];
      throw new UnreadableError(folder, unreadable(error));
    });
    const files: TextFile[] = [];
    for (const name of names.filter((each) => !/^\.|~$/.test(each)).sort()) {
      const path = join(folder, name);
      if (++this.#entries > mostFiles) throw new UnreadableError(folder, tooLarge);
      const isFolder = (await stat(path).catch(() => undefined))?.isDirectory() === true;
      if (isFolder) files.push(...(await this.readFolder(path)));
      // A host's file may be named like node1.example.com, without an extension.
      else if (/^[^.]*$|\.(ya?ml|json)$/.test(name) || folder.endsWith("host_vars")) files.push(await this.read(path));
    }
    return files;
  }
}
