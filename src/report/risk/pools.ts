import type { Topology } from "../../topology/topology.ts";
import { addOnNames } from "../../topology/workloads/add-ons.ts";
import type { Stake } from "./kind.ts";

/** Accounts whose rights nodes get, and volumes that no node can attach any more. No gate notices pods that wait for a volume. */
export function changedPools(from: Topology | null, to: Topology): readonly Stake[] {
  const accounts = [...accountsOf(to)].filter((each) => !accountsOf(from).has(each));
  const zones = [...zonesOf(from)].filter((each) => !zonesOf(to).has(each));
  const hasVolumes = from?.replicas.flatMap(addOnNames).includes("persistent-disk") === true;
  const stranded = [
    ...zones.map((zone) => `Leaves no worker in ${zone}: pods whose volumes are only there cannot start`),
    ...(accounts.length === 0
      ? []
      : ["New nodes cannot attach volumes until you run the commands from `quorate doctor --grants`"]),
  ];
  return [
    ...accounts
      .filter(Boolean)
      .map((id): Stake => ({ kind: "account", text: `Gives nodes all permissions of the service account ${id}` })),
    ...(hasVolumes ? stranded : []).map((text): Stake => ({ kind: "volumes", text })),
  ];
}

function accountsOf(topology: Topology | null) {
  return new Set(topology?.pools?.map(({ serviceAccount }) => serviceAccount));
}

function zonesOf(topology: Topology | null) {
  const most = (topology?.pools ?? []).flatMap(({ nodes, maxNodes = nodes }) => Object.entries(maxNodes));
  return new Set(most.flatMap(([zone, count]) => (count > 0 ? [zone] : [])));
}
