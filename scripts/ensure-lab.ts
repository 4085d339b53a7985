/**
 * Prints, as JSON, where the parts of `quorate local start --driver namespaces` are: the folder `lab` and the programs of
 * Kubernetes and etcd. With the argument `machines`, for that driver, also the image; with `upgrades`, also the next releases.
 * Installs and builds first what is missing.
 */
import { join } from "node:path";
import { ensureKubernetes } from "./kubernetes/programs.ts";
import { ensureKubernetesWith, ensureNextReleases } from "./kubernetes/releases.ts";
import { ensurePackages } from "./lab/packages.ts";
import { ensureMachineImage } from "./machine-image/machine-image.ts";

const log = (line: string): void => {
  process.stderr.write(`${line}\n`);
};

try {
  await ensurePackages(log);
  const lab = join(import.meta.dirname, "..", "lab");
  const releases = process.argv.includes("upgrades") ? await ensureNextReleases({ log }) : undefined;
  const image = process.argv.includes("machines") ? { image: await ensureMachineImage({ log }, [], releases) } : {};
  const kubernetes = await (releases ? ensureKubernetesWith(releases, { log }) : ensureKubernetes({ log }));
  process.stdout.write(`${JSON.stringify({ lab, kubernetes, ...image })}\n`);
} catch (error) {
  log(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
}
