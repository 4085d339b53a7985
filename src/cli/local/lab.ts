import { execFile, spawn } from "node:child_process";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import * as z from "zod";
import { clientKubeconfigs } from "../../local-cloud/namespaces/kubeconfigs.ts";
import { placeFor, sharedNamespaces } from "../../local-cloud/namespaces/place.ts";
import type { ExitCode } from "../exit.ts";
import type { Screen } from "../screen.ts";

const partsShape = z.object({ lab: z.string(), kubernetes: z.string(), image: z.string().optional() });

/** Where the programs are that instances in namespaces run. */
export type LabParts = z.output<typeof partsShape>;

/** Who plays the instances of a local cloud, as `--driver` names it, and what is said of the control planes then. */
export const drivers = {
  simulated: "are simulated",
  namespaces: "run in namespaces of this machine",
  machines: "run in containers, on machines with systemd in namespaces of this machine",
} as const;
export type DriverName = keyof typeof drivers;

/** The driver of a local cloud that was started with these parts. */
export function driverOf(parts: LabParts | null): DriverName {
  if (parts === null) return "simulated";
  return parts.image === undefined ? "namespaces" : "machines";
}

/** The local cloud cannot do on this machine what was asked. */
export class LabError extends Error {
  readonly remedy: string;

  constructor(message: string, remedy: string) {
    super(message);
    this.name = "LabError";
    this.remedy = remedy;
  }
}

/**
 * Returns the script that sets up real control planes. Throws LabError if this program does not run in a checkout: the package
 * has neither the script nor `lab/`, and Node.js 20 cannot run TypeScript.
 */
export function requireCheckout(): string {
  // This file is in src/cli/local, and its bundle in dist/cli. A script outside the package must never run.
  const root = join(import.meta.dirname, basename(import.meta.dirname) === "local" ? "../../.." : "../..");
  const script = join(root, "scripts", "ensure-lab.ts");
  if (existsSync(script) && "typescript" in process.features && process.features.typescript) return script;
  throw new LabError(
    "Real control planes need a checkout of Quorate's repository, and the Node.js that it installs.",
    "Clone the repository and run `npm ci` in it. Then run the command as root, with `CHECKOUT/node_modules/.bin/node CHECKOUT/src/cli.ts` in place of `quorate`",
  );
}

/** Finds what instances in namespaces need; what is missing is installed and built. Throws LabError. */
export async function findLab(screen: Screen, driver: DriverName = "namespaces", upgrades = false): Promise<LabParts> {
  const script = requireCheckout();
  if (process.getuid?.() !== 0)
    throw new LabError("Only root can create namespaces, disks and networks.", "Run it as root");
  const running = promisify(execFile)(process.execPath, [script, driver, ...(upgrades ? ["upgrades"] : [])]);
  running.child.stderr?.on("data", (text: Buffer) => screen.tell(text.toString()));
  try {
    return partsShape.parse(JSON.parse((await running).stdout));
  } catch (error) {
    const said = String(Object(error)["stderr"] ?? "").trim();
    throw new LabError(said === "" ? String(error) : said, "See docs/local-cloud.md");
  }
}

/** The parts that a local cloud was started with; null where its control planes are simulated. */
export function readLab(directory: string): LabParts | null {
  try {
    return partsShape.parse(JSON.parse(readFileSync(recordOf(directory), "utf8")));
  } catch {
    return null;
  }
}

/** Remembers, for later starts, that instances run in namespaces, or that they do not. */
export function rememberLab(directory: string, parts: LabParts | null): void {
  if (parts === null) rmSync(recordOf(directory), { force: true });
  else writeFileSync(recordOf(directory), JSON.stringify(parts));
}

/**
 * `quorate local exec`: runs a program as a client outside of the cloud's network, with the programs of Kubernetes on its
 * path and a cluster's kubeconfig in its environment. Answers 0 when the program did.
 */
export async function execLocal(
  directory: string,
  words: readonly string[],
  cluster: string | undefined,
): Promise<ExitCode> {
  const parts = readLab(directory);
  if (parts === null)
    throw new LabError(
      "The control planes of this local cloud are simulated, so there is no API server.",
      "Start one with: quorate local start --driver namespaces",
    );
  const place = placeFor(directory);
  const found = clientKubeconfigs(place).filter((one) => cluster === undefined || one.cluster === cluster);
  const names = [...new Set(found.map((one) => one.cluster))];
  if (names.length > 1)
    throw new LabError(`There are several clusters: ${names.join(", ")}.`, "Choose one with --cluster");
  if (cluster !== undefined && names.length === 0)
    throw new LabError(`No replica of ${cluster} has a kubeconfig yet.`, "Wait until a replica is ready");
  const namespace = `/run/netns/${sharedNamespaces(place).client}`;
  if (!existsSync(namespace))
    throw new LabError("The local cloud is not running.", "Start it with: quorate local start");
  const kubeconfig = join(place.run, `${names[0]}.kubeconfig`);
  if (found[0] !== undefined) writeFileSync(kubeconfig, found[0].kubeconfig, { mode: 0o600 });
  const env = {
    ...process.env,
    PATH: [parts.kubernetes, process.env["PATH"]].join(":"),
    ...(found[0] === undefined ? {} : { KUBECONFIG: kubeconfig }),
  };
  const child = spawn("nsenter", [`--net=${namespace}`, "--", ...words], { env, stdio: "inherit" });
  const code = await new Promise<number | null>((resolve, reject) => {
    child.once("error", reject);
    child.once("exit", resolve);
  });
  return code === 0 ? 0 : 1;
}

function recordOf(directory: string): string {
  return join(directory, "lab.json");
}
