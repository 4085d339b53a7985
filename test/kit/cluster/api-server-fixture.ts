import { apiServer, apiServerText } from "../../../src/cluster/file/api-server/api-server.ts";
import { withOptions } from "../../../src/topology/api-server.ts";
import type { Topology } from "../../../src/topology/topology.ts";

export const staff = { name: "staff", url: "https://login.example.com", audiences: ["kubernetes"] };

/** What replicas are told where the file has these options. */
export function optionsText(options: object): string | undefined {
  return apiServerText(apiServer.schema.parse(options));
}

/** The topology in which these replicas have such options; all of them where none is named. */
export function having(topology: Topology, options: object, ...names: string[]): Topology {
  const replicas = topology.replicas.map((each) =>
    names.length === 0 || names.includes(each.name) ? withOptions(each, optionsText(options)) : each,
  );
  return { ...topology, replicas };
}
