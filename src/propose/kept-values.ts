import { isDeepStrictEqual } from "node:util";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { helmKey } from "../cluster/yaml/helm-scalar.ts";
import type { Topology } from "../topology/topology.ts";
import { chartsOf } from "../topology/workloads/charts.ts";

/**
 * Returns the spec with the ambiguous chart values that the cluster already runs with. A cluster that got `off` as "off" keeps that
 * text until the file says `false` or `"off"`, so that no workload changes while its file stays the same.
 */
export function withKeptValues(spec: ClusterSpec, observed: Topology | null): ClusterSpec {
  const { yaml12Values, addons } = spec;
  if (yaml12Values === undefined || observed === null) return spec;
  const announced = observed.replicas.map(chartsOf);
  const charts = addons.charts.map((chart, index) => {
    const running = announced.map((each) => each.get(chart.name)?.["values"]);
    return { ...chart, values: kept(chart.values, yaml12Values[index], running) as typeof chart.values };
  });
  return { ...spec, addons: { ...addons, charts } };
}

/** Returns `helm`, but for the parts that some replica has as YAML 1.2 reads them. */
function kept(helm: unknown, yaml12: unknown, running: readonly unknown[]): unknown {
  if (yaml12 !== undefined && running.some((each) => isDeepStrictEqual(each, yaml12))) return yaml12;
  if (!isCollection(helm) || !isCollection(yaml12)) return helm;
  const below = (key: string | number) => running.map((each) => (isCollection(each) ? each[key] : undefined));
  if (Array.isArray(helm)) return helm.map((item, index) => kept(item, yaml12[index], below(index)));
  // Keys such as `y` differ between the two readings.
  const entries = Object.entries(yaml12).map(([written, value]) => {
    const key = Object.hasOwn(helm, written) ? written : helmKey(written);
    const isHeld = below(written).some((each) => each !== undefined);
    return [isHeld ? written : key, kept(helm[key], value, below(written))];
  });
  return Object.fromEntries(entries);
}

function isCollection(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}
