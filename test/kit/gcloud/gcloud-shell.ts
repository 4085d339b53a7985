import { execFile } from "node:child_process";
import { mkdir, mkdtemp, rm, utimes, writeFile } from "node:fs/promises";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import type { LocalCloud } from "../../../src/local-cloud/local-cloud.ts";
import { gcloudFolder } from "./find-gcloud.ts";

/** Base paths of the APIs that gcloud calls, by their names in `api_endpoint_overrides`. */
const basePaths: Readonly<Record<string, string>> = {
  CLOUDBILLING: "/",
  CLOUDQUOTAS: "/",
  CLOUDRESOURCEMANAGER: "/",
  COMPUTE: "/compute/v1/",
  IAM: "/",
  IAMCREDENTIALS: "/",
  ORGPOLICY: "/",
  SECRETMANAGER: "/",
  SERVICEUSAGE: "/",
  STORAGE: "/storage/v1/",
};

/** Runs Bash scripts in an empty folder, with the real gcloud pointed to a local cloud. A proxy refuses all other requests. */
export class GcloudShell {
  readonly #directory: string;
  readonly #proxy: Server;
  readonly #environment: NodeJS.ProcessEnv;
  readonly #refused: string[] = [];

  private constructor(cloud: LocalCloud, directory: string, proxy: Server) {
    this.#directory = directory;
    this.#proxy = proxy;
    this.#environment = environmentFor(cloud, directory, `127.0.0.1:${(proxy.address() as AddressInfo).port}`);
    proxy.on("request", ({ url = "" }, response) => {
      this.#refused.push(url);
      response.writeHead(403).end();
    });
    proxy.on("connect", ({ url = "" }, socket) => {
      this.#refused.push(url);
      socket.on("error", () => {}).end("HTTP/1.1 403 Forbidden\r\n\r\n");
    });
  }

  static async open(cloud: LocalCloud): Promise<GcloudShell> {
    if (gcloudFolder === undefined) throw new Error("This test needs gcloud or micromamba on the PATH.");
    const directory = await mkdtemp(join(tmpdir(), "quorate-gcloud-"));
    await writeFile(join(directory, ".token"), "local");
    // gcloud asks the metadata server whether it runs on GCE, whatever its settings, unless a fresh cache file says no.
    const cache = join(directory, ".gcloud", "gce");
    const tomorrow = new Date(Date.now() + 86_400_000);
    await mkdir(dirname(cache));
    await writeFile(cache, "False");
    await utimes(cache, tomorrow, tomorrow);
    const proxy = createServer();
    await new Promise<void>((resolve) => proxy.listen(0, "127.0.0.1", resolve));
    return new GcloudShell(cloud, directory, proxy);
  }

  /** Runs the lines in one shell and returns their standard output. Throws if one fails, or tries to leave the machine. */
  run(lines: readonly string[], variables: NodeJS.ProcessEnv = {}): Promise<string> {
    // `set -e` would overlook a failure before `&&`.
    const script = ["set -o pipefail", ...lines.map((line) => `{ ${line}\n} || exit`)].join("\n");
    const options = { cwd: this.#directory, env: { ...variables, ...this.#environment }, timeout: 900_000 };
    return new Promise((resolve, reject) => {
      const child = execFile("bash", ["--norc", "-c", script], options, (error, stdout, stderr) => {
        const refused = this.#refused.splice(0);
        if (refused.length > 0) reject(new Error(`Requests were not sent to the local cloud: ${refused}\n${stderr}`));
        // gcloud exits with 0 if it cannot read a list, and `;` hides an exit code.
        else if (error || /^ERROR: |did not succeed/m.test(stderr))
          reject(new Error(`A line failed (${error?.code ?? error?.signal ?? 0}):\n${stdout}\n${stderr}`));
        else resolve(stdout);
      });
      child.stdin?.end();
    });
  }

  async close(): Promise<void> {
    this.#proxy.closeAllConnections();
    await new Promise((resolve) => this.#proxy.close(resolve));
    await rm(this.#directory, { recursive: true, force: true });
  }
}

/** Runs the lines by which `doctor` grants add-ons their rights. `keys` is what kubectl would read from the cluster. */
export async function runGrants(cloud: LocalCloud, lines: readonly string[], keys: string): Promise<void> {
  const shell = await GcloudShell.open(cloud);
  await shell
    .run(["quorate() { :; }", 'kubectl() { echo "$KEYS"; }', ...lines], { KEYS: keys })
    .finally(() => shell.close());
}

/** Inherits only the PATH, so that neither the user's credentials nor their configuration of gcloud apply. */
function environmentFor(cloud: LocalCloud, directory: string, proxy: string): NodeJS.ProcessEnv {
  const overrides = Object.entries(basePaths).map(([api, path]) => [
    `CLOUDSDK_API_ENDPOINT_OVERRIDES_${api}`,
    `${cloud.url}${path}`,
  ]);
  return {
    PATH: [dirname(process.execPath), gcloudFolder, process.env["PATH"]].join(delimiter),
    HOME: directory,
    ...cloud.environment(),
    ...Object.fromEntries(overrides),
    CLOUDSDK_CONFIG: join(directory, ".gcloud"),
    CLOUDSDK_AUTH_ACCESS_TOKEN_FILE: join(directory, ".token"),
    CLOUDSDK_CORE_ACCOUNT: "me@example.com",
    CLOUDSDK_CORE_CHECK_GCE_METADATA: "false",
    CLOUDSDK_CORE_DISABLE_PROMPTS: "true",
    CLOUDSDK_CORE_DISABLE_USAGE_REPORTING: "true",
    CLOUDSDK_COMPONENT_MANAGER_DISABLE_UPDATE_CHECK: "true",
    // Google's libraries bypass proxies for the metadata server.
    GCE_METADATA_HOST: proxy,
    GCE_METADATA_IP: proxy,
    GCE_METADATA_ROOT: proxy,
    HTTP_PROXY: `http://${proxy}`,
    HTTPS_PROXY: `http://${proxy}`,
    http_proxy: `http://${proxy}`,
    https_proxy: `http://${proxy}`,
    NO_PROXY: "127.0.0.1",
    no_proxy: "127.0.0.1",
    NODE_USE_ENV_PROXY: "1",
    CHECKPOINT_DISABLE: "1",
  };
}
