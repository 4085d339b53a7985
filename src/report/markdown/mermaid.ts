import { isDeepStrictEqual } from "node:util";
import { clip, printable } from "../../cluster/printable.ts";
import { endpointPicture } from "../../topology/endpoint/endpoint.ts";
import { allInstances } from "../../topology/fleet.ts";
import type { Topology } from "../../topology/topology.ts";
import { poolMarks } from "../pool-mark.ts";
import type { Sign } from "../sign.ts";
import {
  markReplaced,
  orphanPhrases,
  type ReplicaMark,
  replicaRoles,
  type ZoneColumn,
  zoneColumns,
  zonesOf,
} from "../zone-column.ts";
import { fenced } from "./markdown-text.ts";

const MAX_LABEL = 120;
/**
 * Colours of GitHub's own additions and deletions, with a text colour that can be read in its dark theme too. Boxes that
 * hold others let either theme shine through.
 */
const CLASSES = [
  "  classDef created fill:#dafbe1,stroke:#1a7f37,color:#1f2328",
  "  classDef destroyed fill:#ffebe9,stroke:#cf222e,color:#1f2328,stroke-dasharray:4 3",
  "  classDef changed fill:#fff8c5,stroke:#9a6700,color:#1f2328",
  "  classDef zone fill:#8c959f1f,stroke:#8c959f",
  "  classDef side fill:#8c959f00,stroke:#8c959f,stroke-dasharray:2 3",
  "  class before,after side",
];

/** What the colours mean, in the order in which the legend lists them. */
const LEGEND = { created: "🟩 new", changed: "🟨 changed", destroyed: "🟥 removed" };

/**
 * The flowchart in a fence, with the meaning of the colours in it; undefined where both sides would look the same. `replaced`
 * as for `mermaidLines`.
 */
export function diagram(from: Topology | null, to: Topology | null, replaced: ReadonlySet<string>): string | undefined {
  if (replaced.size === 0 && isDeepStrictEqual(shown(from), shown(to))) return undefined;
  const lines = mermaidLines(from, to, replaced);
  const colours = Object.entries(LEGEND).filter(([style]) => lines.some((line) => line.endsWith(`:::${style}`)));
  const legend = colours.length === 0 ? "" : `\n\n<sub>${colours.map(([, meaning]) => meaning).join(" · ")}</sub>`;
  return `${fenced("mermaid", lines)}${legend}`;
}

/** What a picture shows of a topology, beside the colours. */
function shown(topology: Topology | null) {
  return (
    topology && {
      replicas: allInstances(topology).map(({ name, zone, machineType, running }) => ({
        name,
        zone,
        machineType,
        running,
      })),
      members: topology.members,
      pools: poolMarks(topology, null, "after"),
      orphans: topology.orphans,
      endpoint: endpointPicture(topology),
    }
  );
}

/**
 * A Mermaid flowchart of the topology before and after, replicas grouped by zone; line by line, without a fence. `replaced`
 * names replicas that are removed and created again.
 */
export function mermaidLines(
  from: Topology | null,
  to: Topology | null,
  replaced: ReadonlySet<string> = new Set(),
): readonly string[] {
  const zones = zonesOf(from, to);
  const boxes = [...boxesOf("before", from), ...boxesOf("after", to)];
  const marked = (side: "before" | "after", columns: readonly ZoneColumn[]) =>
    columns.map((column) => ({
      ...column,
      replicas: column.replicas.map((each) => markReplaced(each, side, replaced)),
    }));
  return [
    "flowchart LR",
    ...side("before", "Before", from, to, marked("before", zoneColumns(from, zones, to, "before"))),
    ...side("after", "After", to, from, marked("after", zoneColumns(to, zones, from, "after"))),
    "  before ==> after",
    ...CLASSES,
    ...(boxes.length === 0 ? [] : [`  class ${boxes.join(",")} zone`]),
  ];
}

/** The IDs of the zones' boxes on one side. */
function boxesOf(side: "before" | "after", topology: Topology | null): readonly string[] {
  return zonesOf(topology).map((_, at) => `${side}_zone_${at}`);
}

/** Somebody's text as a quoted Mermaid label: everything but letters, digits and harmless signs becomes an entity. */
export function mermaidLabel(...lines: readonly string[]): string {
  const safe = lines.map((line) =>
    clip(printable(line), MAX_LABEL).replace(/[^\p{L}\p{N} .,()-]/gu, (character) => `#${character.codePointAt(0)};`),
  );
  return `"${safe.join("<br/>")}"`;
}

function side(
  id: "before" | "after",
  title: string,
  topology: Topology | null,
  other: Topology | null,
  columns: readonly ZoneColumn[],
) {
  const open = `  subgraph ${id} [${mermaidLabel(title)}]`;
  if (topology === null) return [open, `    ${id}_none(${mermaidLabel("no cluster")})`, "  end"];
  const zones = columns
    .filter((column) => column.replicas.length > 0)
    .map(({ zone, replicas }, at) => ({ id: `${id}_zone_${at}`, zone, replicas }));
  const absent = orphanPhrases(topology);
  const roles = tellingRoles(columns.flatMap(({ replicas }) => replicas));
  return [
    open,
    "    direction TB",
    `    ${id}_ip([${mermaidLabel("endpoint")}])`,
    // Mermaid draws boxes that nothing else orders from the last to the first.
    ...zones
      .toReversed()
      .flatMap((zone) => [
        `    subgraph ${zone.id} [${mermaidLabel(zone.zone)}]`,
        ...zone.replicas.map((replica, at) => `      ${node(`${zone.id}_${at}`, replica, roles)}`),
        "    end",
        `    class ${zone.id} zone`,
      ]),
    ...(absent.length === 0 ? [] : [`    ${id}_left(${mermaidLabel("without an instance", ...absent)})`]),
    ...edges(id, topology, zones),
    ...poolMarks(topology, other, id).flatMap(({ name, sign, nodes }, at) => [
      `    ${box(`${id}_pool_${at}`, sign, name, nodes)}`,
      `    ${id}_pool_${at} -.-> ${id}_ip`,
    ]),
    "  end",
  ];
}

type Role = (typeof replicaRoles)[number];

/** Roles that some replicas have and others do not: one that all have tells nothing. */
function tellingRoles(replicas: readonly ReplicaMark[]): readonly Role[] {
  return replicaRoles.filter(([role]) => new Set(replicas.map((replica) => replica[role])).size > 1);
}

function node(id: string, replica: ReplicaMark, telling: readonly Role[]): string {
  const roles = telling.flatMap(([role, words]) => (replica[role] ? [words] : []));
  return box(id, replica.sign, replica.name, ...roles);
}

function box(id: string, sign: Sign, ...lines: readonly string[]): string {
  const style = classOf(sign);
  return `${id}[${mermaidLabel(...lines)}]${style === undefined ? "" : `:::${style}`}`;
}

/** Arrows lead to zones, not into them: there they would cross the zone's name. Links that are not seen keep zones in a row. */
function edges(
  id: string,
  topology: Topology,
  zones: readonly { readonly id: string; readonly replicas: readonly ReplicaMark[] }[],
): readonly string[] {
  const links = (start: string, isReached: (replica: ReplicaMark) => boolean) =>
    zones.map((zone) => `    ${start} ${zone.replicas.some(isReached) ? "-->" : "~~~"} ${zone.id}`);
  const { address, balancer } = endpointPicture(topology);
  if (address.on !== "loadBalancer") return links(`${id}_ip`, (replica) => replica.holdsAddress);
  return [
    `    ${id}_lb{{${mermaidLabel(balancer)}}}`,
    `    ${id}_ip --> ${id}_lb`,
    ...links(`${id}_lb`, (replica) => replica.backend),
  ];
}

function classOf(sign: Sign): string | undefined {
  return { "+": "created", "-": "destroyed", "~": "changed", "-/+": "changed", "+/-": "changed", " ": undefined }[sign];
}
