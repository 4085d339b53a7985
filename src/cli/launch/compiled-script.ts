import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join } from "node:path";
import { cachedDataVersionTag, deserialize, serialize } from "node:v8";
import { Script } from "node:vm";

const digestBytes = 32;
/** Begins each chunk of a bundle. The chunk's name follows, and on the next line its function. */
export const chunkMark = "//# chunk ";

type Chunk = (module: { exports: unknown }, require: (name: string) => unknown, directory: string) => void;

/**
 * Runs the main chunk of a bundle and returns its exports. Other chunks are compiled when they are first required. All functions that
 * the process has called are kept compiled when it ends, unless it ends with `quorate`'s exit code for a failure: then most were not
 * called. Node.js's own cache is filled before anything is called, and so lacks nearly all of them.
 *
 * `folder` is where they are kept, nothing keeps none; `use` is a word for what the process is going to do, since other
 * functions are called for something else.
 */
export function runCompiled(file: string, folder: string | undefined, use: string): unknown {
  const bundle = readFileSync(file);
  const sources = chunksOf(bundle);
  const cache = folder ? openCache(join(folder, `${basename(file)}-${use}`), bundle) : undefined;
  const builtIn = createRequire(file);
  const modules = new Map<string, { exports: unknown }>();
  const load = (name: string): unknown => {
    const source = sources.get(name);
    if (source === undefined) return builtIn(name);
    const known = modules.get(name);
    if (known !== undefined) return known.exports;
    const module = { exports: {} };
    modules.set(name, module);
    const cachedData = cache?.get(name);
    const script = new Script(source, {
      filename: `${file}#${name}`,
      ...(cachedData && { cachedData }),
    });
    if (cachedData === undefined || script.cachedDataRejected) cache?.add(name, script);
    (script.runInThisContext() as Chunk)(module, load, dirname(file));
    return module.exports;
  };
  return load("./main.js");
}

function chunksOf(bundle: Buffer): Map<string, string> {
  // A bundle is ASCII. As Latin-1 it needs no decoding, and V8 takes it and its parts without copies.
  const chunks = bundle.toString("latin1").split(chunkMark);
  return new Map(chunks.map((chunk) => [chunk.slice(0, chunk.indexOf("\n")), chunk.slice(chunk.indexOf("\n") + 1)]));
}

/** Reads the compiled chunks of this bundle and this Node.js. Those that are added are saved when the process ends. */
function openCache(prefix: string, bundle: Buffer) {
  const tag = cachedDataVersionTag();
  const digest = sha256(bundle);
  // Releases of Node.js with the same V8 have the same tag, and crash on each other's compiled code.
  const path = `${prefix}-${digest.toString("hex", 0, 8)}-${process.version}-${process.arch}-${tag.toString(16)}`;
  const data = read(path, digest);
  const kept: Map<string, Buffer> = data ? deserialize(data) : new Map();
  const added = new Map<string, Script>();
  process.once("exit", (code) => {
    // What was compiled under other flags of V8 would be refused at the next start.
    if (added.size === 0 || code === 1 || cachedDataVersionTag() !== tag) return;
    for (const [name, script] of added) kept.set(name, script.createCachedData());
    keep(path, digest, serialize(kept));
  });
  return { get: (name: string) => kept.get(name), add: (name: string, script: Script) => added.set(name, script) };
}

/** What was kept of this source; undefined where that is nothing, or not whole. */
function read(path: string, digest: Buffer): Buffer | undefined {
  try {
    const bytes = readFileSync(path);
    const data = bytes.subarray(2 * digestBytes);
    // V8 compares only the length of the source, so the file carries digests of the source and of the cache.
    const whole = Buffer.concat([digest, sha256(data)]);
    return whole.equals(bytes.subarray(0, 2 * digestBytes)) ? data : undefined;
  } catch {
    return undefined;
  }
}

/** Keeps it for the user alone, whole or not at all. That it cannot be kept costs time only. */
function keep(path: string, digest: Buffer, data: Buffer): void {
  try {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    const unfinished = `${path}.${process.pid}`;
    writeFileSync(unfinished, Buffer.concat([digest, sha256(data), data]), { mode: 0o600 });
    renameSync(unfinished, path);
  } catch {}
}

function sha256(data: Buffer): Buffer {
  return createHash("sha256").update(data).digest();
}
