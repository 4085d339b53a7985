import { clusterFile, specOf } from "../../../src/adapters/cluster-files.ts";
import { addOnManifests } from "../../../src/addons/addons.ts";
import { planChange } from "../../../src/change/plan-change.ts";
import { stackSettings, synth } from "../../../src/constructs/synth.ts";
import type { ChangeRequest, Evidence } from "../../../src/plan/request.ts";
import { desiredTopology } from "../../../src/topology/desired.ts";
import { changedAll, withoutInstances } from "../../../src/topology/fleet.ts";
import type { Resource } from "../../../src/topology/resource.ts";
import type { StatusReport } from "../../../src/topology/status-report.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { observeState } from "../../../src/workflow/observe-state.ts";
import { applied } from "../../kit/cluster/applied.ts";
import { startupScript } from "../../kit/cluster/cluster-fixture.ts";
import { clusterText, type Wanted } from "../../kit/cluster/cluster-text.ts";

/** A cluster at rest, and ways to look at it and to break it. */
export function cluster(wanted: Wanted) {
  const spec = specOf(clusterFile("life.yaml", clusterText(wanted)));
  const desired = desiredTopology(spec, startupScript, addOnManifests(spec));
  const stateOf = (topology: Topology | null) => applied(synth(stackSettings(spec), topology));
  const remainsOf = (resources: readonly Resource[]) => observeState(resources, withoutInstances(desired));
  return {
    desired,
    stateOf,
    remainsOf,
    plan: (observed: Topology | null, request?: ChangeRequest, evidence: Partial<Evidence> = {}) =>
      planChange(observed, desired, request, null, [], undefined, { reports: new Map(), warnings: [], ...evidence }),
    /** Deletes instances, and with them their data disks unless those are to be kept. */
    without(names: readonly string[], disks: "kept" | "lost" = "lost"): Topology | null {
      const types = ["instance", "instance_group_membership", ...(disks === "lost" ? ["disk"] : [])];
      const isGone = ({ type, name }: Resource) =>
        types.includes(type.replace("google_compute_", "")) && names.includes(name.replace(/^(replica|etcd)_/, ""));
      return remainsOf(stateOf(desired).filter((resource) => !isGone(resource)));
    },
  };
}

/** Returns reports of members without a role, changed as given. */
export function reports(by: Readonly<Record<string, Partial<StatusReport>>>): Evidence["reports"] {
  const idle = { memberId: null, role: "none", voters: [], learners: [], alarms: [], unreachable: [] } as const;
  const rest = { drained: false, apiReady: false, acceptsEndpoint: true, sequence: 1 };
  return new Map(Object.entries(by).map(([name, report]) => [name, { name, ...idle, ...rest, ...report }]));
}

/** Which instance began the cluster, and the names of pools and of drained groups, differ from a new cluster's. */
export const shapeOf = (topology: Topology | null | undefined) =>
  topology && {
    ...changedAll(topology, (each) => ({ ...each, role: "join" })),
    draining: undefined,
    pools: topology.pools?.map(({ nodes }) => nodes),
  };
