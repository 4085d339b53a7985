import type { SelfClosing } from "../../topology/endpoint/self-closing.ts";
import { metadataKey } from "../../topology/names.ts";
import type { Topology } from "../../topology/topology.ts";

/**
 * What endpoints have in common, as `EndpointResources` asks, whose load balancers nobody commands: no instance waits for them, and
 * the metadata of replicas says whether they take connections.
 */
export abstract class SelfClosingResources {
  protected readonly topology: Topology<SelfClosing>;

  constructor(topology: Topology<SelfClosing>) {
    this.topology = topology;
  }

  prepare(): void {}

  dependencies() {
    return [];
  }

  holds(): boolean {
    return false;
  }

  accessConfig() {
    return [];
  }

  metadata(replica: string): Readonly<Record<string, string>> {
    return this.topology.endpoint.closed.includes(replica) ? { [metadataKey.closed]: "true" } : {};
  }
}
