import { instancesOf } from "../../topology/fleet.ts";
import { sorted } from "../../topology/sorted.ts";
import type { Topology } from "../../topology/topology.ts";
import { controlPlaneVersion } from "../../topology/upgrade/versions.ts";
import { palette } from "../palette.ts";
import { fact, type Pen, plain } from "./fact.ts";
import type { TerminalOptions } from "./topology-picture.ts";

export interface ClusterFacts {
  readonly topology: Topology;
  /** Where the API is reached; undefined where nobody knows yet. */
  readonly endpoint: { readonly address: string; readonly port: number } | undefined;
  /** The endpoint's second address, if it has one. */
  readonly internalAddress?: string | undefined;
  readonly project: string;
  readonly region: string;
  /** Which cloud, as the output names it. */
  readonly cloud: string;
  /** The command that one would run next. */
  readonly next: string;
}

/** Where a cluster is and what runs there, a line for each. Ends with a line end. */
export function renderClusterFacts(facts: ClusterFacts, { color, width }: TerminalOptions): string {
  const pen: Pen = { paint: palette(color), width };
  const { endpoint, internalAddress, topology, project, region, cloud, next } = facts;
  const kubernetes = sorted(topology.replicas.map(controlPlaneVersion)).join(" and ");
  const rows: readonly (readonly [label: string, value: string, tint?: (text: string) => string])[] = [
    ...(endpoint === undefined
      ? []
      : [["API", `https://${endpoint.address}:${endpoint.port}`, pen.paint.bold] as const]),
    ...(endpoint === undefined || internalAddress === undefined
      ? []
      : [["internal", `https://${internalAddress}:${endpoint.port}`] as const]),
    ["project", `${project}, ${region}, ${cloud}`],
    ["versions", `Kubernetes ${kubernetes}, etcd ${versionsOf(topology, "etcdVersion").join(" and ")}`],
    ["next", next],
  ];
  return `${rows.flatMap(([label, value, tint = plain]) => fact(label, value, pen, tint)).join("\n")}\n`;
}

/** The versions that replicas run; more than one in the middle of an upgrade. */
export function versionsOf(topology: Topology, key: "kubernetesVersion" | "etcdVersion"): string[] {
  return sorted(instancesOf(topology).flatMap(({ instance }) => instance[key] ?? []));
}
