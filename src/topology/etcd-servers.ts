import { sorted } from "./sorted.ts";
import type { Instance } from "./topology.ts";

/** The hosts of these etcd nodes, as they are announced to an API server. */
export function etcdHosts(nodes: readonly Pick<Instance, "name" | "zone">[]): readonly string[] {
  return sorted(nodes.map(hostOf));
}

/** Where an etcd node is found by GCE's DNS: it stays there when it is replaced in its zone, whatever address it gets. */
function hostOf({ name, zone }: Pick<Instance, "name" | "zone">): string {
  return `${name}.${zone}`;
}
