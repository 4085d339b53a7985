import { type ChildProcess, type ChildProcessByStdio, execFile, spawn } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Readable, Writable } from "node:stream";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";
import { clientKubeconfigs } from "../../local-cloud/namespaces/kubeconfigs.ts";
import { type Place, sharedNamespaces } from "../../local-cloud/namespaces/place.ts";
import { clientNamespace } from "../../rehearse/client.ts";
import { parseRequests, type Request } from "../../rehearse/request.ts";
import { LabError } from "../local/lab.ts";

const patienceMs = 600_000;
const pollMs = 200;

export interface LabClientsOptions {
  readonly place: Place;
  /** The folder of Kubernetes' programs. */
  readonly kubernetes: string;
  /** The file that Node runs as `quorate`. */
  readonly program: string;
  /** Where kubeconfigs are kept. */
  readonly directory: string;
  /** Milliseconds between two requests of one client; what `quorate local load` does without it. */
  readonly pauseMs?: number;
}

/** Who reaches the one cluster of a lab from outside, through its endpoint: kubectl, and clients that write and read. */
export class LabClients {
  readonly #options: LabClientsOptions;
  #load: ChildProcess | undefined;
  #printed = "";

  constructor(options: LabClientsOptions) {
    this.#options = options;
  }

  /** Lets clients write and read from now to `stop`; resolves when a write is acknowledged. Throws LabError when none is. */
  async start(): Promise<void> {
    const { program, pauseMs } = this.#options;
    const pause = pauseMs === undefined ? [] : [`--pause=${pauseMs}`];
    const load = await this.run(process.execPath, program, "local", "load", ...pause);
    load.stdout.setEncoding("utf8").on("data", (text: string) => {
      this.#printed += text;
    });
    this.#load = load;
    await patiently("a client's first write", () => this.history.find(({ error }) => error === null));
  }

  /** Starts a program outside, with an administrator's KUBECONFIG. */
  async run(program: string, ...words: readonly string[]): Promise<ChildProcessByStdio<Writable, Readable, null>> {
    const KUBECONFIG = await this.#keep("load.kubeconfig", await this.#administrator());
    return spawn("nsenter", [this.#outside, "--", program, ...words], {
      env: { ...process.env, KUBECONFIG },
      stdio: ["pipe", "pipe", "inherit"],
    });
  }

  /** Ends the clients, and answers the names of the objects of theirs that are there. */
  async stop(): Promise<ReadonlySet<string>> {
    const load = this.#load;
    if (load !== undefined) {
      const closed = new Promise((resolve) => load.once("close", resolve));
      load.stdin?.end();
      await closed;
    }
    const found = await this.kubectl("get", "configmaps", `--namespace=${clientNamespace}`, "--output=name");
    return new Set(found.split("\n").map((name) => name.replace("configmap/", "")));
  }

  /** Ends the clients at once. */
  kill(): void {
    this.#load?.kill("SIGKILL");
  }

  /** Every request of the clients so far. */
  get history(): readonly Request[] {
    return parseRequests(this.#printed);
  }

  /** What kubectl prints for an administrator; throws when it fails. */
  async kubectl(...words: readonly string[]): Promise<string> {
    return this.kubectlAs(await this.#administrator(), ...words);
  }

  /** Creates or changes objects as an administrator; throws when that fails. */
  async apply(items: readonly object[]): Promise<void> {
    const path = await this.#keep("objects.json", JSON.stringify({ apiVersion: "v1", kind: "List", items }));
    await this.kubectl("apply", "--server-side", "--validate=false", `--filename=${path}`);
  }

  /** What kubectl prints for the user of a kubeconfig; throws when it fails. */
  async kubectlAs(kubeconfig: string, ...words: readonly string[]): Promise<string> {
    const path = await this.#keep("kubeconfig", kubeconfig);
    const kubectl = [join(this.#options.kubernetes, "kubectl"), "--kubeconfig", path, "--request-timeout=5s"];
    const options = { maxBuffer: 64 * 1024 * 1024 };
    return (await promisify(execFile)("nsenter", [this.#outside, "--", ...kubectl, ...words], options)).stdout.trim();
  }

  async #administrator(): Promise<string> {
    return (await patiently("a replica's kubeconfig", () => clientKubeconfigs(this.#options.place)[0])).kubeconfig;
  }

  async #keep(name: string, text: string): Promise<string> {
    const path = join(this.#options.directory, name);
    await writeFile(path, text, { mode: 0o600 });
    return path;
  }

  get #outside(): string {
    return `--net=/run/netns/${sharedNamespaces(this.#options.place).client}`;
  }
}

/** Waits, for a bounded time, until there is something. */
async function patiently<T>(what: string, look: () => T | undefined): Promise<T> {
  for (const deadline = Date.now() + patienceMs; Date.now() < deadline; await pause(pollMs)) {
    const found = look();
    if (found !== undefined) return found;
  }
  throw new LabError(`Timed out waiting for ${what}.`, "Run it again; if it fails again, look for the cause above");
}
