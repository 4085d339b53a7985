import type { ClusterSpec, ReplicaSpec } from "../cluster-spec.ts";
import { nearest } from "../nearest.ts";
import type { Problem } from "../problem.ts";
import { quote } from "../quote.ts";
import { dropEntries } from "./drop-entries.ts";
import { type EditOutcome, edit } from "./edited.ts";
import { type EditedList, editedLists, type ListName } from "./edited-list.ts";
import { fullZone } from "./zone.ts";

/**
 * A3: takes instances out of one of a cluster file's lists, with the comments that belong to them; nothing else in its text
 * changes. A target is an instance's name, else a zone (in full or by its letter), which stands for all of that list in it.
 */
export function removeInstances(
  text: string,
  file: string,
  targets: readonly string[],
  name: ListName = "replica",
): EditOutcome {
  const list = editedLists[name];
  return edit(text, file, list, (spec, instances, written) => {
    const meant = (target: string) => meantBy(spec, instances, target);
    const unknown = targets.filter((target) => meant(target).length === 0);
    const removed = instances.filter((instance) => targets.some((target) => meant(target).includes(instance)));
    const count = removed.length > 0 ? list.countProblem(spec, instances.length - removed.length) : undefined;
    const notFound = [...new Set(unknown)].map((target) => unknownTarget(spec, list, instances, target));
    const problems = [...notFound, ...(count ? [count] : [])];
    if (problems.length > 0) return { problems };
    const indices = new Set(removed.map((instance) => instances.indexOf(instance)));
    return { splices: dropEntries(written, indices), removed };
  });
}

function meantBy({ region }: ClusterSpec, instances: readonly ReplicaSpec[], target: string): readonly ReplicaSpec[] {
  const byName = instances.filter(({ name }) => name === target);
  return byName.length > 0 ? byName : instances.filter(({ zone }) => zone === fullZone(region, target));
}

function unknownTarget(
  spec: ClusterSpec,
  { noun }: EditedList,
  instances: readonly ReplicaSpec[],
  target: string,
): Problem {
  const message = `No ${noun} has the name or the zone ${quote(target)}`;
  const [word, other] = Object.entries(editedLists).find(([, { of }]) => of(spec)?.some(isCalled(target))) ?? [];
  if (other !== undefined) {
    const remedy = `Remove the ${other.noun} ${target} ${other.asked}, or with the label ${word}/remove:${target}`;
    return { code: "Q070", message, remedy };
  }
  const near = nearest(target, [...instances.map(({ name }) => name), ...instances.map(({ zone }) => zone)]);
  const all = `There are ${instances.map(({ name, zone }) => `${name} in ${zone}`).join(", ")}`;
  return { code: "Q070", message, remedy: near === undefined ? all : `Did you mean ${near}? ${all}` };
}

function isCalled(name: string): (instance: ReplicaSpec) => boolean {
  return (instance) => instance.name === name;
}
