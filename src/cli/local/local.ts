import { resolve } from "node:path";
import { quorateFolder } from "../../adapters/quorate-folder.ts";
import {
  findDaemon,
  killInstance,
  resetDaemon,
  serveDaemon,
  startDaemon,
  stopDaemon,
} from "../../local-cloud/daemon.ts";
import { aliasMs, namespaceDriver } from "../../local-cloud/namespaces/namespace-driver.ts";
import { placeFor } from "../../local-cloud/namespaces/place.ts";
import { sweep } from "../../local-cloud/namespaces/sweep.ts";
import type { ExitCode } from "../exit.ts";
import type { Screen } from "../screen.ts";
import { type DriverName, driverOf, drivers, findLab, type LabParts, readLab, rememberLab } from "./lab.ts";
import { warnOfOtherRelease } from "./other-release.ts";
import { cloudDirectory, localDirectory, variablesInShell } from "./which-cloud.ts";

/** Instances that run are cut off before the cloud stops. */
const stopMs = 60_000;

export interface LocalOptions {
  /** 0: the one that it had last, or any that is free. */
  readonly port: number;
  /** Milliseconds that each call takes. */
  readonly latency: number;
  /** Nothing: as it was started last, or simulated. */
  readonly driver?: DriverName;
  /** Projects are as new ones at Google, not set up. */
  readonly newProjects?: boolean;
  readonly unlimitedQuotas?: boolean;
}

/** `quorate local start`: standard output is for `eval`, everything else goes to standard error. */
export async function startLocal(
  { port, latency, driver, newProjects, unlimitedQuotas }: LocalOptions,
  screen: Screen,
): Promise<ExitCode> {
  const running = await findDaemon(localDirectory);
  const before = readLab(localDirectory);
  const wanted = driver ?? driverOf(before);
  if (running !== null && wanted !== driverOf(before)) {
    screen.tell("The local cloud is running with another driver. Stop it first with `quorate local stop`.\n");
    return 1;
  }
  const parts = running !== null ? before : wanted === "simulated" ? null : await findLab(screen, wanted);
  const lab = Object.entries(parts ?? {}).flatMap(([name, path]) => (path === undefined ? [] : [`--${name}`, path]));
  const program = [process.execPath, process.argv[1] ?? "", "local", "serve"];
  const command = [...program, "--latency", String(latency), ...lab, ...(newProjects ? ["--new-projects"] : [])];
  if (unlimitedQuotas) command.push("--unlimited-quotas");
  quorateFolder(".");
  const daemon = await startDaemon({ directory: localDirectory, port, command });
  rememberLab(localDirectory, parts);
  const state = daemon.found ? "is running already" : "is running";
  screen.tell(
    `The local cloud ${state} at ${daemon.url} (process ${daemon.pid}); its control planes ${drivers[driverOf(parts)]}.\n`,
  );
  // Only a warning: a shell that evaluates no variables would send its next command to Google Cloud.
  await warnOfOtherRelease(daemon.url, screen);
  for (const [name, value] of Object.entries(daemon.environment)) screen.print(`export ${name}=${value}\n`);
  // Standard output is no terminal where a shell evaluates it: then that is done.
  if (screen.interactive) screen.tell('Point Terraform and Quorate to it with: eval "$(quorate local start)"\n');
  return 0;
}

/**
 * `quorate local stop`: what is in the cloud stays for the next start. Standard output is for `eval`: it takes back what
 * `quorate local start` has set in this shell, so that nothing there speaks to a cloud that is gone.
 */
export async function stopLocal(screen: Screen, env = process.env): Promise<ExitCode> {
  const directory = await cloudDirectory(env);
  const stopped = await stopDaemon(directory, stopMs);
  await sweepLab(directory);
  screen.tell(stopped ? "The local cloud has stopped. Its resources are kept.\n" : "No local cloud is running here.\n");
  const variables = variablesInShell(env);
  if (variables.length === 0) return 0;
  screen.print(`unset ${variables.join(" ")}\n`);
  if (screen.interactive)
    screen.tell('This shell still points to it. Point it to Google Cloud again with: eval "$(quorate local stop)"\n');
  return 0;
}

/** `quorate local reset`: an empty cloud. */
export async function resetLocal(screen: Screen): Promise<ExitCode> {
  const directory = await cloudDirectory();
  await resetDaemon(directory);
  if ((await findDaemon(directory)) === null) await sweepLab(directory);
  screen.tell(`The local cloud in ${resolve(directory)} is empty.\n`);
  return 0;
}

/** `quorate local kill`: what a crash of an instance's processes looks like. */
export async function killLocal(instance: string, screen: Screen): Promise<ExitCode> {
  const killed = await killInstance(await cloudDirectory(), instance);
  screen.tell(
    killed
      ? `The processes of ${instance} have ended.\n`
      : `No local cloud with an instance ${instance} is running here.\n`,
  );
  return killed ? 0 : 1;
}

/** The background process itself. */
export async function serveLocal(
  {
    port,
    latency,
    newProjects = false,
    unlimitedQuotas = false,
    lab,
    kubernetes,
    image,
  }: LocalOptions & Partial<LabParts>,
  directory: string,
): Promise<ExitCode> {
  const real =
    lab === undefined || kubernetes === undefined
      ? {}
      : { driver: namespaceDriver({ directory, lab, kubernetes, image }), aliasMs };
  await serveDaemon({ directory, port, latencyMs: latency, newProjects, unlimitedQuotas, ...real });
  return new Promise(() => {});
}

/** Removes what a cloud that was killed has left of its namespaces. */
async function sweepLab(directory: string): Promise<void> {
  if (readLab(directory) !== null) await sweep(placeFor(directory));
}
