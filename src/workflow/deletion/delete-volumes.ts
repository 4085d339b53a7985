import { join } from "node:path";
import type { DetailedStep } from "../../plan/plan.ts";
import { guard } from "../../terraform/guard.ts";
import type { Terraform } from "../../terraform/terraform.ts";
import type { Made } from "../../topology/made/made.ts";
import { Attributes } from "../../topology/resource.ts";
import { unreviewedChange } from "../refusals/unreviewed-change.ts";
import { RunError } from "../run-error.ts";
import { Workspace, type WorkspaceOptions } from "../workspace.ts";

interface Surroundings extends Pick<WorkspaceOptions, "directory" | "settings" | "storage" | "cloud"> {
  readonly terraform: (directory: string) => Terraform;
}

/**
 * Imports those of a step's volumes that are still there `now`, and has Terraform delete them. They are imported into a state of their
 * own, which no later run reads: so none deletes a volume because this one was interrupted. Throws a RunError or a TerraformError.
 */
export async function deleteVolumes({ changes }: DetailedStep, now: Made, run: Surroundings): Promise<void> {
  const { volumes: unlisted } = now.unlisted;
  if (unlisted.length > 0)
    throw new RunError("refused", "The volumes cannot be listed any more", "Run the same command again", unlisted);
  const directory = join(run.directory, "volumes");
  const workspace = new Workspace({
    terraform: run.terraform(directory),
    directory,
    settings: { ...run.settings, backend: { kind: "local", path: "." } },
    storage: { lock: run.storage.lock, readState: async () => undefined, backendConfig: {} },
    cloud: run.cloud,
    zones: [],
  });
  await workspace.open();
  for (const { address, project, place, name } of now.volumes) {
    if (changes.some((change) => change.address === address))
      await workspace.import({ to: address, id: `projects/${project}/${place.level}s/${place.name}/disks/${name}` });
  }
  const plan = await workspace.plan(null);
  // The provider takes a disk away from whoever uses it. The cluster's own instances are gone by now.
  const used = plan.changes
    .filter(({ before }) => new Attributes(before).texts("users").length > 0)
    .map(({ address }) => ({ address, path: "users", what: "would be detached from an instance that uses it" }));
  const violations = [...guard(plan.changes, changes), ...used];
  if (violations.length > 0) {
    throw unreviewedChange(
      "Terraform would do more to the volumes than was reviewed. The step was not applied",
      "Run the same command again: its plan keeps the volumes that are in use",
      violations,
    );
  }
  await workspace.apply();
}
