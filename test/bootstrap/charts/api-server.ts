import { spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { request } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import { makeCertificates } from "../etcd-certificates.ts";

export type ApiServer = Awaited<ReturnType<typeof startApiServer>>;

/** Waits for a condition. Throws where it has not held after minutes. */
export async function until(holds: () => Promise<boolean> | boolean): Promise<void> {
  for (const deadline = Date.now() + 200_000; !(await holds()); await pause(100)) {
    if (Date.now() > deadline) throw new Error(`it does not come to ${holds}`);
  }
}

/**
 * A real API server and its etcd on a loopback address of their own, without controllers. `folder` has keys and a kubeconfig.
 * `more` answers more arguments, once these are there.
 */
export async function startApiServer(programs: string, more?: (folder: string, host: string) => Promise<string[]>) {
  const folder = await mkdtemp(join(tmpdir(), "quorate-charts-"));
  const host = `127.${randomInt(1, 255)}.${randomInt(255)}.20`;
  const [url, etcd] = [`https://${host}:6443`, `http://${host}:2379`];
  await makeCertificates(folder, [host]);
  const read = (name: string) => readFileSync(join(folder, name));
  const tls = { ca: read("ca.crt"), cert: read("server.crt"), key: read("server.key") };
  await writeFile(join(folder, "kubeconfig"), kubeconfig(url), { mode: 0o600 });

  const added = await more?.(folder, host);
  const run = (program: string, options: Readonly<Record<string, string>>, last: readonly string[] = []) => {
    const args = Object.entries(options)
      .map(([name, value]) => `--${name}=${value}`)
      .concat(last);
    return spawn("setpriv", ["--pdeathsig=KILL", join(programs, program), ...args], { cwd: folder, stdio: "ignore" });
  };
  const children = [
    run("etcd", {
      "listen-client-urls": etcd,
      "advertise-client-urls": etcd,
      "listen-peer-urls": `http://${host}:2380`,
    }),
    run(
      "kube-apiserver",
      {
        "etcd-servers": etcd,
        "bind-address": host,
        "advertise-address": "192.0.2.1",
        "client-ca-file": "ca.crt",
        "tls-cert-file": "server.crt",
        "tls-private-key-file": "server.key",
        "service-account-issuer": url,
        "service-account-key-file": "server.crt",
        "service-account-signing-key-file": "server.key",
      },
      added,
    ),
  ];
  const ended = Promise.all(children.map((child) => once(child, "exit")));

  /** The answer; undefined where there is no such object. Rejects where the call is refused. */
  async function call(method: string, path: string, patch?: object) {
    const headers = { "content-type": method === "PATCH" ? "application/merge-patch+json" : "application/json" };
    const [response] = await once(
      request(url + path, { ...tls, method, headers }).end(JSON.stringify(patch)),
      "response",
    );
    const body = await text(response);
    if (response.statusCode === 404) return undefined;
    if (response.statusCode >= 400) throw new Error(body);
    return body === "ok" ? body : JSON.parse(body);
  }

  async function close(): Promise<void> {
    for (const child of children) child.kill("SIGKILL");
    await ended;
    await rm(folder, { recursive: true, force: true });
  }

  for (const path of ["/readyz", "/api/v1/namespaces/kube-system"]) {
    await until(() => call("GET", path).then(Boolean, () => false));
  }
  return { url, host, folder, tls, call, close };
}

function kubeconfig(server: string): string {
  return JSON.stringify({
    clusters: [{ name: "test", cluster: { server, "certificate-authority": "ca.crt" } }],
    users: [{ name: "test", user: { "client-certificate": "server.crt", "client-key": "server.key" } }],
    contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
    "current-context": "test",
  });
}
