import { appendFileSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { JournalEntry } from "./journal.ts";
import { md5Of } from "./storage/objects.ts";
import type { StoredObject } from "./storage/stored-object.ts";

/** What is kept between two runs of a local cloud. */
export interface SavedState {
  readonly store: Readonly<Record<string, unknown>>;
  readonly driver: unknown;
}

/** An object in `state.json`. `content` is base64, and empty if `file` has the bytes. */
type SavedObject = Omit<StoredObject, "content" | "md5Hash"> & { readonly content: string; readonly file?: string };

function withObjects<From, To>(state: SavedState, change: (object: From) => To): SavedState {
  const objects = (state.store["objects"] ?? []) as readonly (readonly [string, From])[];
  return { ...state, store: { ...state.store, objects: objects.map(([key, object]) => [key, change(object)]) } };
}

/**
 * A directory that keeps a local cloud's state: `state.json`, which is always whole, and `journal.jsonl`. Everything is
 * synchronous, so that an answer is never given before what it says is on disk.
 */
export class StateDirectory {
  /** Absolute. */
  readonly path: string;
  readonly #state: string;
  readonly #journal: string;
  readonly #disks: readonly string[];

  constructor(directory: string) {
    mkdirSync(directory, { recursive: true });
    this.path = resolve(directory);
    this.#state = join(directory, "state.json");
    this.#journal = join(directory, "journal.jsonl");
    this.#disks = ["machines", "disks", "objects"].map((folder) => join(directory, folder));
  }

  /** The saved state; null in a new directory. */
  load(): SavedState | null {
    if (!existsSync(this.#state)) return null;
    return withObjects(JSON.parse(readFileSync(this.#state, "utf8")), ({ file, ...object }: SavedObject) => {
      const content = file === undefined ? Buffer.from(object.content, "base64") : readFileSync(join(this.path, file));
      return { ...object, content, md5Hash: md5Of(content) } satisfies StoredObject;
    });
  }

  save(state: SavedState): void {
    const next = `${this.#state}.next`;
    writeFileSync(next, JSON.stringify(withObjects(state, (object: StoredObject) => this.#setAside(object))));
    renameSync(next, this.#state);
  }

  /** Writes a backup to a file of its own, once: the state is saved after every call. */
  #setAside({ md5Hash: _, ...object }: StoredObject): SavedObject {
    if (!object.name.endsWith(".db")) return { ...object, content: object.content.toString("base64") };
    const file = join("objects", object.generation);
    const path = join(this.path, file);
    if (!existsSync(path)) {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(`${path}.next`, object.content);
      renameSync(`${path}.next`, path);
    }
    return { ...object, content: "", file };
  }

  /** The journal so far. A last line that was torn by a crash is left out. */
  loadJournal(): readonly JournalEntry[] {
    if (!existsSync(this.#journal)) return [];
    const lines = readFileSync(this.#journal, "utf8").split("\n").slice(0, -1);
    return lines.map((line) => JSON.parse(line) as JournalEntry);
  }

  append(entry: JournalEntry): void {
    appendFileSync(this.#journal, `${JSON.stringify(entry)}\n`);
  }

  /** Forgets everything, and what drivers keep on disk. */
  clear(): void {
    for (const folder of this.#disks) rmSync(folder, { recursive: true, force: true });
    rmSync(this.#state, { force: true });
    rmSync(this.#journal, { force: true });
  }
}
