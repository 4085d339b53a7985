import type { Diagnostic } from "../cluster/diagnostic.ts";
import { type ChangePlan, traits } from "../plan/step.ts";
import type { Topology } from "../topology/topology.ts";
import { groupsOf, readyNodes, sizeOf } from "../topology/workloads/pools.ts";
import type { Snapshot } from "./watch.ts";

/** Says of which pools nodes are missing, where no gate of the plan will: the one that waited for them may have timed out. */
export function missingNodes({ steps }: ChangePlan, { pools = [] }: Topology, snapshot: Snapshot): Diagnostic[] {
  const gates = steps.flatMap((step) => step.gates);
  const isAsked = (group: string) => gates.some(({ check, subject }) => check === "nodes-ready" && subject === group);
  const goes = (name: string) => steps.some((step) => traits(step).deletesPool && step.subject === name);
  return pools.flatMap((pool): Diagnostic[] => {
    const { name } = pool;
    const [size, ready] = [sizeOf(pool), readyNodes(groupsOf(pool), [...snapshot.values()])];
    if (ready === null || ready >= size || groupsOf(pool).some(isAsked) || goes(name)) return [];
    return [
      {
        severity: "warning",
        code: "Q101",
        message: `${ready} of the ${size} nodes of pool ${name} are ready`,
        remedy: "Check `kubectl get nodes` and the missing nodes' serial consoles",
      },
    ];
  });
}
