import { announcedInstance, reportsOf, type View } from "../../view.ts";

/** The subject has finished the defragmentation that its metadata asks for. */
export function defragmented(subject: string, view: View): string | undefined {
  if (!view.snapshot.has(subject)) return `${subject} not reporting`;
  const last = lastRound(subject, view);
  if (last === undefined) return `${subject} has not begun to defragment`;
  if (last.running) return `${subject} is defragmenting`;
  return last.error === null ? undefined : `${subject} could not defragment: ${last.error}`;
}

/** True if waiting cannot help: an agent tries each round once. */
export function defragmentationFailed(subject: string, view: View): boolean {
  return typeof lastRound(subject, view)?.error === "string";
}

/** No member is still busy with the defragmentation of an interrupted run. */
export function noneDefragmenting(_: string, view: View): string | undefined {
  const busy = reportsOf(view.members, view).find(({ defragmentation }) => defragmentation?.running);
  return busy && `${busy.name} is still defragmenting`;
}

function lastRound(subject: string, view: View) {
  const last = view.snapshot.get(subject)?.defragmentation;
  return last?.round === announcedInstance(subject, view)?.defragmentation ? last : undefined;
}
