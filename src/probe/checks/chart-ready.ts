import { saidOfChart } from "../../topology/workloads/charts.ts";
import { reportsOf, type View } from "../view.ts";

/** A chart is ready, or gone if it is no longer announced. All that serve must say so: one may not have heard the news. */
export function chartReady(name: string, view: View): string | undefined {
  const reports = reportsOf(view.servers, view).filter(({ apiReady }) => apiReady);
  if (reports.length === 0) return "no replica reporting yet";
  const expected = view.charts?.includes(name) === true ? null : undefined;
  const able = reports.filter(({ charts }) => charts !== undefined);
  const behind = able.filter((report) => report.charts === null || saidOfChart(report, name) !== expected);
  if (able.length > 0 && behind.length === 0) return undefined;
  // It may hold the Lease.
  const outdated = reports.find(({ charts }) => charts === undefined);
  if (outdated !== undefined) return `${outdated.name} installs charts only after its next restart`;
  const [reason] = behind.flatMap((report) => saidOfChart(report, name) ?? []);
  return reason ?? `not yet reported by ${behind.map((report) => report.name).join(", ")}`;
}
