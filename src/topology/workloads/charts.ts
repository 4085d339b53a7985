import { isDeepStrictEqual } from "node:util";
import * as z from "zod";
import { sorted } from "../sorted.ts";
import type { StatusReport } from "../status-report.ts";
import type { Instance, Topology } from "../topology.ts";

const chart = z.looseObject({ chart: z.string(), version: z.string(), digest: z.string(), namespace: z.string() });
const chartsByName = z.record(z.string(), chart);
type Chart = z.output<typeof chart>;

/** The charts that an instance keeps in the cluster, by name. None where its metadata cannot be read. */
export function chartsOf({ charts }: Pick<Instance, "charts">): ReadonlyMap<string, Chart> {
  try {
    return new Map(charts === undefined ? [] : Object.entries(chartsByName.parse(JSON.parse(charts))));
  } catch {
    return new Map();
  }
}

/** The charts that are announced to any of these instances. */
export function chartNames(instances: readonly Pick<Instance, "charts">[]): readonly string[] {
  return sorted(instances.flatMap((each) => [...chartsOf(each).keys()]));
}

/** What Helm does to one release. */
export type ChartChange = { readonly name: string; readonly chart: Chart } & (
  | { readonly does: "install" | "remove" }
  | { readonly does: "upgrade"; readonly was: Chart }
);

/**
 * What Helm may have to do between two topologies, each once. After a step that was interrupted, replicas differ, and any of them
 * may have had its way. A release that gets another namespace is removed and installed.
 */
export function chartChanges(before: Topology | null, after: Topology): readonly ChartChange[] {
  const texts = (topology: Topology | null) => new Set(topology?.replicas.map(({ charts }) => charts ?? "{}"));
  const [had, has] = [texts(before), texts(after)];
  if (isDeepStrictEqual(had, has)) return [];
  const all = [...(had.size === 0 ? ["{}"] : had)].flatMap((was) => [...has].flatMap((is) => between(was, is)));
  return [...new Map(all.map((change) => [`${change.does} ${change.name}`, change])).values()];
}

function between(before: string, after: string): ChartChange[] {
  const [had, has] = [chartsOf({ charts: before }), chartsOf({ charts: after })];
  const removed = [...had].filter(([name, { namespace }]) => has.get(name)?.namespace !== namespace);
  return [
    ...removed.map(([name, chart]) => ({ does: "remove", name, chart }) as const),
    ...[...has].flatMap(([name, chart]): ChartChange[] => {
      const was = had.get(name);
      if (was?.namespace !== chart.namespace) return [{ does: "install", name, chart }];
      return isDeepStrictEqual(was, chart) ? [] : [{ does: "upgrade", name, chart, was }];
    }),
  ];
}

/** What a replica says of a chart: why it is not ready or not gone; null where it is ready; undefined where it knows of none. */
export function saidOfChart({ charts }: StatusReport, name: string): string | null | undefined {
  return charts && Object.hasOwn(charts, name) ? charts[name] : undefined;
}

/** How the charts stand that are announced, or that replicas have not removed yet. `ready` is null where none of them says. */
export function chartStates(replicas: readonly Instance[], reports: readonly StatusReport[]) {
  const reported = reports.flatMap(({ charts }) => Object.keys(charts ?? {}));
  return sorted([...chartNames(replicas), ...reported]).map((name) => {
    const said = reports.map((report) => saidOfChart(report, name));
    const reason = said.find((each) => typeof each === "string");
    const state = reason === undefined ? { ready: said.includes(null) || null } : { ready: false, reason };
    return { name, ...state };
  });
}
