import { closeSync, constants, fstatSync, lstatSync, openSync, readSync, realpathSync, type Stats } from "node:fs";
import { isAbsolute, relative } from "node:path";
import type { Problem } from "../cluster/problem.ts";

/** What a file holds, or why nobody should know. */
export type ReadText = { readonly text: string } | { readonly problem: Problem };

/** As much as the parser takes. */
export const mostBytes = 1024 * 1024;
/** Most cluster files fit into one; a thousand files of the most that is allowed would not fit into memory. */
const chunkBytes = 8 * 1024;

/**
 * Reads a text file that lies, links followed, in the folder `root` (a real path). Never waits for a pipe or a device,
 * and reads no more than the parser takes. Never throws for what is on the disk. It is synchronous, because handing
 * seven calls to other threads takes longer than making them.
 */
export function readText(file: string, root: string): ReadText {
  try {
    const real = realpathSync.native(file);
    if (!liesIn(real, root)) return { problem: leadsOut };
    const kind = oddKind(lstatSync(real));
    if (kind !== undefined) return { problem: notAFile(kind) };
    return readRegular(real);
  } catch (error) {
    return { problem: unreadable(error) };
  }
}

/** Whether a real path lies in a folder, and not in what Git keeps there, which may hold credentials. */
export function liesIn(real: string, root: string): boolean {
  const below = relative(root, real);
  return !isAbsolute(below) && !below.split(/[\\/]/).some((segment) => segment === ".." || segment === ".git");
}

/** What an error of the file system means for somebody who named a file. */
export function unreadable(error: unknown): Problem {
  const reason = codeOf(error) ?? String(error);
  const message = reason === "ENOENT" ? "There is no such file" : `The file cannot be read (${reason})`;
  return { code: "Q060", message, remedy: "Check the path" };
}

/** The code of an error of the system, such as ENOENT. */
export function codeOf(error: unknown): string | undefined {
  return typeof error === "object" && error !== null && "code" in error ? String(error.code) : undefined;
}

/** A file that must not be read because of where it leads. */
export const leadsOut: Problem = {
  code: "Q063",
  message: "The symbolic link points out of the folder",
  remedy: "Replace the link with the file itself, or name the file that it points to",
};

export const tooLarge: Problem = {
  code: "Q005",
  message: "The file is larger than 1 MiB",
  remedy: "Shorten the values of charts, which may have 96 KiB together, and write one cluster into each file",
};

/** A file's bytes as text; a byte order mark stays, for the parser to see. */
export function decode(bytes: Uint8Array): ReadText {
  try {
    return { text: new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes) };
  } catch {
    return {
      problem: {
        code: "Q066",
        message: "The file is not text in UTF-8",
        remedy: "Save the file as UTF-8",
      },
    };
  }
}

function readRegular(real: string): ReadText {
  // Whatever has taken the file's place since it was looked at must not be followed, nor make the opening wait.
  const handle = openSync(real, constants.O_RDONLY | constants.O_NONBLOCK | constants.O_NOFOLLOW);
  try {
    const stats = fstatSync(handle);
    const kind = oddKind(stats);
    if (kind !== undefined) return { problem: notAFile(kind) };
    if (stats.size > mostBytes) return { problem: tooLarge };
    const chunks: Buffer[] = [];
    let length = 0;
    for (;;) {
      const buffer = Buffer.allocUnsafe(chunkBytes);
      const bytesRead = readSync(handle, buffer);
      if (bytesRead === 0) return decode(Buffer.concat(chunks));
      chunks.push(buffer.subarray(0, bytesRead));
      length += bytesRead;
      if (length > mostBytes) return { problem: tooLarge };
    }
  } finally {
    closeSync(handle);
  }
}

function oddKind(stats: Stats): string | undefined {
  if (stats.isFile()) return undefined;
  if (stats.isDirectory()) return "a folder";
  if (stats.isFIFO()) return "a pipe";
  return stats.isSocket() ? "a socket" : "a device";
}

function notAFile(kind: string): Problem {
  return { code: "Q062", message: `This is ${kind}, not a file`, remedy: "Name a file, or move this elsewhere" };
}
