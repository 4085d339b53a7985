import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { buildOnce } from "../../../scripts/go/build-once.ts";

const condaPackage = "google-cloud-sdk=588.0.0";

/**
 * The folder that holds gcloud: one on the PATH, else conda-forge's, which micromamba installs once into the user's cache.
 * Undefined if there is neither gcloud nor micromamba; tests that need gcloud are then skipped.
 */
export const gcloudFolder: string | undefined = folderOf("gcloud") ?? (await install());

function folderOf(program: string): string | undefined {
  return (process.env["PATH"] ?? "").split(delimiter).find((folder) => existsSync(join(folder, program)));
}

async function install(): Promise<string | undefined> {
  if (folderOf("micromamba") === undefined) return undefined;
  const log = (line: string): void => void process.stderr.write(`${line}\n`);
  const installed = await buildOnce({
    what: "gcloud",
    kind: "gcloud",
    inputs: [condaPackage, process.platform, process.arch],
    log,
    build: async (draft, home) => {
      log(`installing ${condaPackage} from conda-forge: once`);
      // Conda writes its prefix into the files that it installs, and the draft is moved afterwards.
      const where = ["--prefix", join(draft, "env"), "--relocate-prefix", join(home, "env")];
      const from = ["--override-channels", "--channel", "conda-forge"];
      await promisify(execFile)("micromamba", ["create", "--yes", "--quiet", ...where, ...from, condaPackage]);
    },
  });
  return join(installed, "env", "bin");
}
