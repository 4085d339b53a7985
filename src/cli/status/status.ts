import { cloudName } from "../../adapters/cloud-name.ts";
import { ClusterAccess } from "../../adapters/cluster-access.ts";
import { diagnosticsOf, isValid, readClusterFiles } from "../../adapters/cluster-files.ts";
import { systemClock } from "../../adapters/system.ts";
import { printable } from "../../cluster/printable.ts";
import { renderStatusJson } from "../../report/json/status-document.ts";
import { renderStatus, renderStatuses } from "../../report/status/status-text.ts";
import type { ExitCode } from "../exit.ts";
import { noFiles } from "../no-files.ts";
import { type Screen, tellDiagnostics } from "../screen.ts";
import { whileWaiting } from "../terminal/while-waiting.ts";
import { ClusterLook, type Looked } from "./cluster-look.ts";

export interface StatusOptions {
  readonly format: "text" | "json";
  /** Go on until somebody ends it. */
  readonly watch: boolean;
  /** For how long to wait until every cluster is healthy, in seconds. */
  readonly wait?: number;
}

const pauseMs = 3_000;
/** Clusters that are looked at together. */
const atOnce = 16;
/** Moves to the upper left corner and clears the terminal from there. */
const clearScreen = "\u001b[H\u001b[J";

const exitCodes = { healthy: 0, degraded: 2, unknown: 1, missing: 3, down: 3 } as const;
/** The worst first: it decides for several clusters. */
const worst: readonly ExitCode[] = [3, 1, 2, 0];

/** `quorate status`: how clusters are, and what to do next. */
export async function status(paths: readonly string[], options: StatusOptions, screen: Screen): Promise<ExitCode> {
  const files = await readClusterFiles(paths);
  if (files.length === 0) return noFiles(screen);
  const diagnostics = diagnosticsOf(files);
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  tellDiagnostics(screen, errors, files);
  const access = new ClusterAccess(process.env, process.cwd());
  // One bad file hides no other cluster.
  const looks = files.filter(isValid).map((file) => new ClusterLook(file, access, systemClock));
  if (looks.length === 0 && options.format === "text") return 1;
  if (options.watch) return watch(looks, screen);
  const looked = await lookUntil(looks, systemClock.now() + (options.wait ?? 0) * 1000, screen);
  const statuses = looked.map((each) => each.status);
  screen.print(options.format === "json" ? renderStatusJson(statuses, diagnostics) : textOf(looked, screen));
  const codes = [...statuses.map(({ condition }) => exitCodes[condition]), ...errors.map(() => exitCodes.unknown)];
  return worst.find((code) => codes.some((each) => each === code)) ?? 0;
}

/** Looks until every cluster is healthy or the time is up, and tells meanwhile how those are that are not. */
async function lookUntil(looks: readonly ClusterLook[], end: number, screen: Screen): Promise<readonly Looked[]> {
  let shown = "";
  let looked = await whileWaiting("Checking the replicas' health", lookAtAll(looks), screen);
  for (; systemClock.now() < end; looked = await lookAtAll(looks)) {
    const ill = looked.filter(({ status }) => status.condition !== "healthy");
    if (ill.length === 0) break;
    const text = ill.map(({ status }) => `Waiting for ${status.cluster}: ${printable(status.summary)}\n`).join("");
    if (text !== shown) screen.tell(text);
    shown = text;
    await pause();
  }
  return looked;
}

/** Shows how clusters are until the process is ended: redrawn in place on a terminal, elsewhere after each change. */
async function watch(looks: readonly ClusterLook[], screen: Screen): Promise<never> {
  let shown = "";
  let looked = await whileWaiting("Checking the replicas' health", lookAtAll(looks), screen);
  for (;;) {
    const text = textOf(looked, screen);
    if (screen.interactive) screen.print(`${clearScreen}${text}\nPress Ctrl-C to exit.\n`);
    else if (text !== shown) screen.print(`${text}\n`);
    shown = text;
    await pause();
    looked = await lookAtAll(looks);
  }
}

async function lookAtAll(looks: readonly ClusterLook[]): Promise<readonly Looked[]> {
  const looked: Looked[] = [];
  for (let at = 0; at < looks.length; at += atOnce)
    looked.push(...(await Promise.all(looks.slice(at, at + atOnce).map((each) => each.look()))));
  return looked;
}

function textOf(looked: readonly Looked[], screen: Screen): string {
  const [first, ...others] = looked;
  if (first === undefined || others.length > 0)
    return renderStatuses(
      looked.map(({ status }) => status),
      screen,
    );
  const { isLocal: local } = cloudName(process.env);
  return renderStatus(first.status, first.topology, systemClock.now(), { ...screen, local });
}

function pause(): Promise<void> {
  return systemClock.sleep(pauseMs, new AbortController().signal);
}
