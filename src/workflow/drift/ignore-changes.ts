import type { TerraformJson } from "../../constructs/synth.ts";
import type { ResourceChange } from "../../plan/resource-change.ts";
import type { PlannedChange } from "../../terraform/plan-json.ts";
import { isRecord, recordOf } from "../../terraform/record.ts";

/** An attribute that Terraform must leave as it finds it. `path` has the syntax of `ignore_changes`. */
export interface IgnoredAttribute {
  readonly address: string;
  readonly path: string;
}

/** Returns the attributes that these changes set back. Metadata is listed by key, because later steps write other keys. */
export function driftedAttributes(drift: readonly ResourceChange[]): IgnoredAttribute[] {
  return drift.flatMap(({ address, before, after }) => {
    if (before === null || after === null) return [];
    const paths = Object.entries(after).flatMap(([name, wanted]) => {
      if (name !== "metadata" || !isRecord(wanted)) return [name];
      const keys = Object.keys(wanted).filter((key) => wanted[key] !== recordOf(before[name])[key]);
      return keys.map((key) => `${name}[${JSON.stringify(key)}]`);
    });
    return paths.map((path) => ({ address, path }));
  });
}

/** Returns the attributes for which Terraform would replace a resource. */
export function replacingAttributes(planned: readonly PlannedChange[]): IgnoredAttribute[] {
  return planned.flatMap(({ address, replacePaths }) =>
    replacePaths.flatMap(([path]) => (typeof path === "string" ? [{ address, path }] : [])),
  );
}

/** Returns the configuration with these attributes added to the `ignore_changes` of their resources. */
export function ignoringChanges(configuration: TerraformJson, ignored: readonly IgnoredAttribute[]): TerraformJson {
  if (ignored.length === 0 || configuration.resource === undefined) return configuration;
  const resource = { ...configuration.resource };
  for (const { address, path } of ignored) {
    const [type = "", name = ""] = address.split(".");
    const block = resource[type]?.[name];
    if (block === undefined) continue;
    const lifecycle = recordOf(block["lifecycle"]);
    const paths = new Set([lifecycle["ignore_changes"] ?? [], path].flat());
    resource[type] = {
      ...resource[type],
      [name]: { ...block, lifecycle: { ...lifecycle, ignore_changes: [...paths] } },
    };
  }
  return { ...configuration, resource };
}
