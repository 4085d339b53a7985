import { type ClusterSpec, instanceSpecs } from "../cluster/cluster-spec.ts";
import { quote } from "../cluster/quote.ts";
import type { Violation } from "../cluster/violation.ts";
import { gceName } from "../topology/names.ts";

/** A valid file with its cluster. */
interface Described {
  readonly file: string;
  readonly spec: ClusterSpec;
}

/** Which file's cluster has a name on GCE. */
export class NameHolders {
  readonly #files = new Map<string, string>();

  /** Takes the names of the file's cluster, but for those that others have already. */
  add({ file, spec }: Described): void {
    const instances = instanceSpecs(spec).flatMap(({ spec: { name } }) => [name, gceName.etcdDisk(name)]);
    for (const name of [gceName.endpoint(spec.name), gceName.nat(spec.name), ...instances]) {
      const key = keyOf(spec, name);
      if (!this.#files.has(key)) this.#files.set(key, file);
    }
  }

  /** What is wrong with each instance whose name, or that of its disk, another file's cluster has. */
  clashes({ file, spec }: Described): Violation[] {
    return instanceSpecs(spec).flatMap(({ spec: { name }, path }): Violation[] => {
      const holders = [name, gceName.etcdDisk(name)].map((each) => this.#files.get(keyOf(spec, each)));
      const other = holders.find((holder) => holder !== undefined && holder !== file);
      if (other === undefined) return [];
      const message = `The cluster of ${other} has the name ${quote(name)} already, and both are in ${spec.project} and ${spec.region}`;
      const remedy = "Give the instance a unique name, or omit the name to derive it from the cluster's name";
      return [{ path: [...path, "name"], problem: { code: "Q084", message, remedy } }];
    });
  }
}

/** Addresses are regional, so one region has each name once. */
function keyOf({ project, region }: ClusterSpec, name: string): string {
  return `${project}/${region}/${name}`;
}
