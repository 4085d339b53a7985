import { project, region } from "../../kit/cluster/cluster-text.ts";
import { ask, carryOut, compute } from "../../kit/journal/inventory.ts";
import type { Workbench } from "../../kit/run/workbench.ts";

export const [inZone, inRegion] = [`zones/${region}-b`, `regions/${region}`];
export const balancer = `a${"1".repeat(31)}`;
export const deletion = ["delete", "cluster.yaml", "--yes"];

/** Makes a disk as the driver does, for the claim shop/db. */
export function makeVolume({ cloud }: Workbench, name: string, place = inZone, cluster = "life"): Promise<void> {
  const claim = { "kubernetes.io/created-for/pvc/namespace": "shop", "kubernetes.io/created-for/pvc/name": "db" };
  return carryOut(cloud, `${place}/disks`, {
    name,
    sizeGb: "10",
    type: `projects/${project}/${place}/diskTypes/pd-balanced`,
    description: JSON.stringify(claim),
    labels: { "quorate-volume-of": cluster },
    ...(place === inRegion && {
      replicaZones: ["b", "c"].map((zone) => `projects/${project}/zones/${region}-${zone}`),
    }),
  });
}

/** Makes a load balancer as the controller does, for the Service shop/web. */
export async function makeBalancer({ cloud }: Workbench): Promise<void> {
  const named = { name: balancer, description: '{"kubernetes.io/service-name":"shop/web"}' };
  const healthChecks = [`projects/${project}/global/httpHealthChecks/k8s-life-node`];
  const target = `projects/${project}/${inRegion}/targetPools/${balancer}`;
  await carryOut(cloud, "global/httpHealthChecks", { name: "k8s-life-node" });
  await carryOut(cloud, `${inRegion}/targetPools`, { ...named, healthChecks });
  await carryOut(cloud, `${inRegion}/forwardingRules`, {
    ...named,
    target,
    portRange: "80-80",
    loadBalancingScheme: "EXTERNAL",
  });
}

/** Names of the disks of volumes, whoever's they are. */
export async function volumes({ cloud }: Workbench): Promise<string[]> {
  const lists = await Promise.all([inZone, inRegion].map((place) => ask(cloud, compute(`${place}/disks`))));
  const names = lists.flatMap(({ items }) => (items as { name: string }[]).map(({ name }) => name));
  return names.filter((name) => name.startsWith("pvc-")).sort();
}
