import { readdirSync, readFileSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { parseState, type StateResource } from "../../src/terraform/state.ts";
import type { CommandSyntax } from "./command-syntax.ts";

/** Texts by their relative paths. */
export type Files = Readonly<Record<string, string>>;

/** One run of a release's command line. */
export interface RecordedRun {
  readonly args: readonly string[];
  readonly code: number | null;
  readonly stdout: string;
}

/** What programs that were written against a release can depend on. */
export interface Surface {
  /** Examples, schemas, action.yml, package.json and the reusable workflow, plus the invalid file `broken.yaml`. */
  readonly files: Files;
  readonly commands: Readonly<Record<string, CommandSyntax>>;
  readonly diagnostics: Readonly<Record<string, { readonly severity: string }>>;
  /** The values that `quorate/constructs` exports. */
  readonly exports: readonly string[];
  /** Runs on `files` that need no cloud. */
  readonly runs: readonly RecordedRun[];
}

/** A cluster as a release left it on its own local cloud. */
export interface StoredCluster {
  /** `cluster.yaml`, `changed.yaml`, and `plan.json`: the release's verified plan of that change. */
  readonly files: Files;
  /** The cloud's `state.json`: instances with their metadata, disks, secrets, and the bucket with Terraform's state. */
  readonly cloud: string;
  /** The release's locks in the middle of an apply, by their object names. */
  readonly locks: Readonly<Record<LockName, string>>;
}

export const lockNames = ["quorate.lock", "default.tflock"] as const;
export type LockName = (typeof lockNames)[number];

/** What scripts/record-release.ts has recorded of a release. */
export interface Release {
  readonly name: string;
  readonly surface: Surface;
  readonly cluster: StoredCluster;
}

export const releasesFolder = join(import.meta.dirname, "releases");

/** Reads all recorded releases. */
export function readReleases(): Release[] {
  return readdirSync(releasesFolder).map((file) =>
    JSON.parse(brotliDecompressSync(readFileSync(join(releasesFolder, file))).toString()),
  );
}

/** Writes files below a folder. */
export async function unpack(files: Files, folder: string): Promise<void> {
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text);
  }
}

/** Returns the resources in Terraform's state, which the stored cloud has in its bucket. */
export function storedResources({ cloud }: StoredCluster): readonly StateResource[] {
  const objects: readonly [string, { content: string }][] = JSON.parse(cloud).store.objects;
  const [, state] = objects.find(([name]) => name.endsWith("/default.tfstate")) ?? [];
  return parseState(Buffer.from(state?.content ?? "", "base64").toString()).resources;
}
