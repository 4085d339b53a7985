import { optionsMark } from "../../topology/api-server.ts";
import { announcedVersions } from "../../topology/upgrade/versions.ts";
import { versionLag } from "../upgrade/checks.ts";
import type { View } from "../view.ts";

/** The subject's API server answers ready, with the announced options and versions: one with others is about to restart. */
export function apiReady(subject: string, { snapshot, apiServers, topology }: View): string | undefined {
  const report = snapshot.get(subject);
  if (report === undefined) return `${subject} not reporting yet`;
  const announced = optionsMark(apiServers?.get(subject));
  const hint = announced === null ? "" : " with the options of controlPlane.apiServer";
  if (!report.apiReady) return `the API server of ${subject} is not ready${hint}`;
  if ((report.apiServer ?? null) === announced)
    return versionLag(report, announcedVersions(topology, subject), ["controlPlane", "etcd"]);
  return report.apiServer === undefined
    ? `${subject} applies API server options only after its next restart`
    : `the API server of ${subject} still runs with the old options`;
}
