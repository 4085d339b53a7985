import { type ClusterSpec, instanceSpecs, type ReplicaSpec } from "../cluster-spec.ts";
import { machineTypeName, nameProblem, replicaName, zoneName } from "../file/names.ts";
import type { Problem } from "../problem.ts";
import { quote } from "../quote.ts";
import { diskTypeProblem } from "../rules/disk-type.ts";
import { zonesInRegion } from "../rules/zones.ts";
import { appendEntries } from "./append-entries.ts";
import { type Change, type EditOutcome, edit, type NewInstance } from "./edited.ts";
import { type EditedList, editedLists, type ListName } from "./edited-list.ts";
import type { Fields } from "./entry-text.ts";
import { freeName, isFreeName } from "./free-name.ts";
import { nameEntry } from "./name-entry.ts";
import type { Splice } from "./splice.ts";
import type { WrittenList } from "./written-list.ts";
import { fullZone } from "./zone.ts";

/** Instances to add to one of the lists, one in each of the zones. */
export interface Addition {
  /** In full or by their letters. A zone that stands twice gets two instances. */
  readonly zones: readonly string[];
  /** For a single instance; by default `<cluster>-<zone letter>` or `<cluster>-etcd-<zone letter>`, with a number where that is taken. */
  readonly name?: string | undefined;
  /** By default inherited from the section that the list stands in. */
  readonly machineType?: string | undefined;
}

/** A list with its instances. */
interface Place {
  readonly list: EditedList;
  readonly instances: readonly ReplicaSpec[];
}

/**
 * A2: adds instances at the end of one of a cluster file's lists; nothing else in its text changes. Each gets a name that is
 * written out, and so does an instance with a default name whose zone is then shared.
 */
export function addInstances(text: string, file: string, addition: Addition, name: ListName = "replica"): EditOutcome {
  const list = editedLists[name];
  return edit(text, file, list, (spec, instances, written) => {
    const place = { list, instances };
    const zones = addition.zones.map((zone) => fullZone(spec.region, zone));
    const problems = problemsOf(spec, place, zones, addition);
    if (problems.length > 0) return { problems };
    return change(place, written, newInstances(spec, list, zones, addition));
  });
}

function problemsOf(
  spec: ClusterSpec,
  { list, instances }: Place,
  zones: readonly string[],
  { name, machineType }: Addition,
): Problem[] {
  return [
    ...[...new Set(zones)].map((zone) => zoneProblem(spec.region, zone)),
    name === undefined ? undefined : namingProblem(spec, list, zones.length, name),
    machineType === undefined ? undefined : machineProblem(spec, { list, instances }, machineType),
    list.countProblem(spec, instances.length + zones.length),
  ].filter((problem) => problem !== undefined);
}

function machineProblem(spec: ClusterSpec, { list, instances }: Place, machineType: string): Problem | undefined {
  const problem = nameProblem(machineTypeName, machineType);
  const { type } = spec.etcd.disk;
  if (problem !== undefined || type === undefined || !list.votes(spec)) return problem;
  return diskTypeProblem(type, [...instances.map((instance) => instance.machineType), machineType]);
}

function zoneProblem(region: string, zone: string): Problem | undefined {
  const draft = { spec: { region, controlPlane: { replicas: [{ zone }] } } };
  return nameProblem(zoneName, zone) ?? zonesInRegion(draft)[0]?.problem;
}

function namingProblem(spec: ClusterSpec, { noun }: EditedList, count: number, name: string): Problem | undefined {
  const problem = nameProblem(replicaName, name);
  if (problem !== undefined) return problem;
  const remedy = "Choose another name, or omit it to get a free one";
  if (!isFreeName(spec.name, takenNames(spec), name)) {
    return { code: "Q043", message: `The name ${quote(name)} is taken`, remedy };
  }
  if (count === 1) return undefined;
  const message = `${count} ${noun}s cannot all have the name ${quote(name)}`;
  return { code: "Q043", message, remedy: "Give only one zone, or omit the name" };
}

function newInstances(spec: ClusterSpec, list: EditedList, zones: readonly string[], addition: Addition) {
  const taken = takenNames(spec);
  return zones.map((zone): NewInstance => {
    const name = addition.name ?? freeName(spec.name, taken, list.defaultName(spec.name, zone));
    taken.push(name);
    return { name, zone, machineType: addition.machineType };
  });
}

function takenNames(spec: ClusterSpec): string[] {
  return instanceSpecs(spec).map(({ spec: { name } }) => name);
}

function change({ instances }: Place, written: WrittenList, added: readonly NewInstance[]): Change {
  const appended = appendEntries(written, added.map(fieldsOf));
  const nameless = instances.flatMap(({ name, zone }, index) => {
    const entry = written.entries[index];
    const shared = added.some((each) => each.zone === zone);
    return entry !== undefined && !entry.map.has("name") ? [{ name, entry, shared }] : [];
  });
  // Entries with a merge key would inherit the name that an anchored entry gets.
  const passesName = nameless.some(({ shared, entry }) => shared && entry.map.anchor !== undefined);
  const unnamed = nameless.filter(({ shared, entry }) => shared || (passesName && entry.map.has("<<")));
  const names = unnamed.map(({ name, entry }): Splice => nameEntry(written.text, entry, name));
  return { splices: appended && [...names, ...appended], added, named: unnamed.map(({ name }) => name) };
}

function fieldsOf({ name, zone, machineType }: NewInstance): Fields {
  const fields: Fields = [
    ["name", name],
    ["zone", zone],
  ];
  return machineType === undefined ? fields : [...fields, ["machineType", machineType]];
}
