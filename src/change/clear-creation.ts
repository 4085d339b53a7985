import { endpointShape } from "../topology/endpoint/endpoint.ts";
import { sameTopology } from "../topology/equal.ts";
import { isBegun } from "../topology/observe-begun.ts";
import type { Topology } from "../topology/topology.ts";
import type { Proposal } from "./situation.ts";

/**
 * Deletes what an interrupted creation has made before its first instance, and the wanted one cannot use: a disk in another
 * zone, for example. The endpoint's IP stays reserved. After this step, the cluster is created as from nothing.
 */
export function clearCreation(observed: Topology, target: Topology): Proposal | undefined {
  if (!isBegun(observed)) return undefined;
  const names = observed.orphans.map(({ name }) => name);
  const { outdated: _, pools: __, ...upToDate } = observed;
  const after: Topology = {
    ...upToDate,
    settings: target.settings,
    orphans: [],
    endpoint: endpointShape(observed.endpoint.kind).bare(observed.endpoint),
  };
  if (sameTopology(observed, after)) return undefined;
  return {
    kind: "clear-creation",
    subject: target.settings.name,
    title: `Clean up after an interrupted creation${names.length > 0 ? ` of ${names.join(", ")}` : ""}`,
    before: observed,
    after,
    endpoint: { interruption: "none", reason: "no replica exists yet, and the endpoint's IP stays reserved" },
  };
}
