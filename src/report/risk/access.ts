import { isOpen } from "../../cluster/file/endpoint/access.ts";
import { newRanges, rangeList } from "../../cluster/file/ranges.ts";
import { endpointTraits } from "../../topology/endpoint/endpoint.ts";
import { clientRanges, hasInternalAddress } from "../../topology/settings.ts";
import type { Topology } from "../../topology/topology.ts";
import type { Stake } from "./kind.ts";

/** Ranges that the API's firewall lets in afterwards, and did not before. `from` is null for a new cluster. */
export function widenedAccess(from: Topology | null, to: Topology): readonly Stake[] {
  const [before, after] = [from === null ? [] : clientRanges(from.settings), clientRanges(to.settings)];
  const added = newRanges(after, before);
  const exposed = endpointTraits(to.settings.endpoint).externalAddress && isOpen(after);
  if (added.length === 0 || (from === null && !exposed)) return [];
  const was = from === null ? "" : ` (was ${rangeList(before)})`;
  if (exposed && !isOpen(before)) {
    // Of a new cluster, nothing is lost yet.
    return [{ kind: from === null ? "access" : "exposure", text: `Opens the API to ${rangeList(added)}${was}` }];
  }
  return [{ kind: "access", text: `Lets ${rangeList(added)} reach the API${was}` }];
}

/** Ranges outside the cluster that may read the metrics afterwards, and could not before. */
export function widenedMetrics(from: Topology, { settings }: Topology): readonly Stake[] {
  const added = newRanges(settings.metricsCidrs ?? [], [
    settings.network.podCidr,
    ...(from.settings.metricsCidrs ?? []),
  ]);
  return added.length === 0 ? [] : [{ kind: "access", text: `Lets ${rangeList(added)} read the metrics` }];
}

/** The endpoint's second address, where it goes: whoever uses it has to go to the first one before. */
export function lostAddress(from: Topology, to: Topology): readonly Stake[] {
  return hasInternalAddress(from.settings) && !hasInternalAddress(to.settings)
    ? [{ kind: "address", text: "Deletes the API's internal address: clients and nodes that use it lose the API" }]
    : [];
}
