import { backupState } from "../../backup/state.ts";
import type { StatusReport } from "../../topology/status-report.ts";
import { announcedVersions, type Component, type Versions } from "../../topology/upgrade/versions.ts";
import type { View } from "../view.ts";

const names = { controlPlane: "the control plane", kubelet: "the kubelet", etcd: "etcd" } satisfies Record<
  Component,
  string
>;

/** The subject's components run the versions in its metadata. */
export function versionsRun(subject: string, { snapshot, topology }: View): string | undefined {
  const report = snapshot.get(subject);
  if (report === undefined) return `${subject} not reporting yet`;
  return report.versions === undefined
    ? `the agent of ${subject} reports no versions`
    : versionLag(report, announcedVersions(topology, subject));
}

/** Returns why an instance does not run these versions; undefined if it does, or if its agent is too old to say. */
export function versionLag(
  { name, versions, upgradeWaitsFor }: StatusReport,
  wanted: Versions | undefined,
  components: readonly Component[] = ["controlPlane", "kubelet", "etcd"],
): string | undefined {
  const lagging = components.find(
    (component) =>
      versions !== undefined && wanted?.[component] !== undefined && versions[component] !== wanted[component],
  );
  if (lagging === undefined) return undefined;
  return `${names[lagging]} of ${name} does not run ${wanted?.[lagging]} yet${upgradeWaitsFor ? ` (${upgradeWaitsFor})` : ""}`;
}

/** The newest backup is not overdue (R14). */
export function backupRecent(_: string, { snapshot, topology }: View): string | undefined {
  return (topology && backupState(topology, [...snapshot.values()])?.problem) ?? undefined;
}
