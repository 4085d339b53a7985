import { printable } from "../../cluster/printable.ts";
import type { ReplicaHealth } from "../../plan/health.ts";
import { endpointPicture } from "../../topology/endpoint/endpoint.ts";
import type { Topology } from "../../topology/topology.ts";
import { type Palette, paintSign, palette } from "../palette.ts";
import { poolMarks } from "../pool-mark.ts";
import {
  endpointPhrase,
  orphanPhrases,
  type ReplicaMark,
  type ZoneColumn,
  zoneColumns,
  zoneNotes,
  zonesOf,
} from "../zone-column.ts";

/** How a rendering for terminals looks: whether it has colours, and the terminal's columns. */
export interface TerminalOptions {
  readonly color: boolean;
  readonly width: number;
}

const INDENT = "  ";
const HEALTH_MARKS = {
  unhealthy: { mark: "✗", means: "unhealthy", color: "red" },
  unknown: { mark: "?", means: "not reporting", color: "yellow" },
} as const;
const LEGEND = "● etcd member   ◆ backend   ★ holds the endpoint's IP";

/**
 * The picture of one topology: a box per zone with its replicas, and where the endpoint leads. Replicas that `health` does not
 * call healthy are marked.
 */
export function renderTopology(
  topology: Topology,
  options: TerminalOptions,
  health: Readonly<Record<string, ReplicaHealth>> = {},
): string {
  const paint = palette(options.color);
  const columns = zoneColumns(topology, zonesOf(topology)).map(({ zone, replicas }) => ({
    zone,
    replicas: replicas.map((replica) => ({ ...replica, health: health[replica.name] })),
  }));
  const marked = Object.entries(HEALTH_MARKS).filter(([state]) => Object.values(health).some((each) => each === state));
  const marks = marked.map(([, { mark, means }]) => `${mark} ${means}`).join("   ");
  return block([
    ...sceneLines(topology, columns, options.width, paint),
    legend(paint),
    ...(marks === "" ? [] : [`${INDENT}${INDENT}${paint.dim(marks)}`]),
  ]);
}

/** Two pictures with the same columns, one above the other. null stands for a cluster that does not exist. */
export function renderTransition(from: Topology | null, to: Topology | null, options: TerminalOptions): string {
  const paint = palette(options.color);
  const zones = zonesOf(from, to);
  const scene = (title: string, topology: Topology | null, columns: readonly ZoneColumn[]) => [
    `${INDENT}${paint.bold(title)}`,
    ...(topology === null
      ? [`${INDENT}${INDENT}${paint.dim("no cluster")}`]
      : sceneLines(topology, columns, options.width, paint)),
  ];
  const pools = (marks: ReturnType<typeof poolMarks>) =>
    marks.map(
      ({ sign, name, nodes }) => `${INDENT}${INDENT}${paintSign(sign, paint)} ${printable(`${name}: ${nodes}`)}`,
    );
  return block([
    ...scene("Before", from, zoneColumns(from, zones, to, "before")),
    ...pools(poolMarks(from, to, "before")),
    ...scene("After", to, zoneColumns(to, zones, from, "after")),
    ...pools(poolMarks(to, from, "after")),
    legend(paint),
  ]);
}

function sceneLines(topology: Topology, columns: readonly ZoneColumn[], width: number, paint: Palette) {
  const absent = orphanPhrases(topology);
  const { idle } = endpointPicture(topology);
  return [
    `${INDENT}${INDENT}endpoint → ${printable(endpointPhrase(topology))}`,
    ...(idle ? [`${INDENT}${INDENT}${zoneNotes.idle}`] : []),
    ...boxLines(columns, width, paint),
    ...(absent.length === 0
      ? []
      : [`${INDENT}${INDENT}${paint.yellow(zoneNotes.orphans)} ${printable(absent.join(", "))}`]),
  ];
}

function boxLines(columns: readonly ZoneColumn[], width: number, paint: Palette): readonly string[] {
  const cells = columns.map((column) => ({ ...column, zone: printable(column.zone) }));
  const widths = cells.flatMap((column) => [column.zone.length, ...column.replicas.map(cellWidth)]);
  const inner = Math.max(0, ...widths) + 2;
  const perRow = Math.max(1, Math.floor((width - INDENT.length * 2 + 1) / (inner + 3)));
  const lines: string[] = [];
  for (let start = 0; start < cells.length; start += perRow) {
    lines.push(...rowLines(cells.slice(start, start + perRow), inner, paint));
  }
  return lines;
}

/** A row of boxes that are all as high as the fullest of them. */
function rowLines(columns: readonly ZoneColumn[], inner: number, paint: Palette): readonly string[] {
  const height = Math.max(1, ...columns.map((column) => column.replicas.length));
  const join = (pieces: readonly string[]) => `${INDENT}${INDENT}${pieces.join(" ")}`.trimEnd();
  const frame = paint.dim;
  return [
    join(columns.map((column) => frame(`┌ ${column.zone} ${"─".repeat(inner - column.zone.length - 2)}┐`))),
    ...Array.from({ length: height }, (_, row) =>
      join(columns.map((column) => `${frame("│")}${cell(column.replicas[row], inner, paint)}${frame("│")}`)),
    ),
    join(columns.map(() => frame(`└${"─".repeat(inner)}┘`))),
  ];
}

function cell(replica: ReplicaMark | undefined, inner: number, paint: Palette): string {
  if (replica === undefined) return " ".repeat(inner);
  const { sign, health } = replica;
  const ill = health === undefined || health === "healthy" ? undefined : HEALTH_MARKS[health];
  const name = ill ? paint[ill.color] : sign === "+" ? paint.green : sign === "-" ? paint.red : String;
  const marks = [
    replica.member ? paint.cyan("●") : " ",
    replica.backend ? paint.magenta("◆") : " ",
    replica.holdsAddress ? paint.yellow("★") : " ",
  ];
  const space = " ".repeat(inner - cellWidth(replica) - 2);
  return ` ${ill ? name(ill.mark) : paintSign(sign, paint)} ${name(printable(replica.name))} ${space}${marks.join("")} `;
}

/** Sign and space, the name, a space and three marks. */
function cellWidth(replica: ReplicaMark): number {
  return 2 + printable(replica.name).length + 1 + 3;
}

function legend(paint: Palette): string {
  return `${INDENT}${INDENT}${paint.dim(LEGEND)}`;
}

function block(lines: readonly string[]): string {
  return `${lines.join("\n")}\n`;
}
