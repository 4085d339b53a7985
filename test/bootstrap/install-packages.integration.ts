import { spawnSync } from "node:child_process";
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { afterAll, afterEach, beforeEach, expect, test } from "@jest/globals";
import { instanceFile } from "../../src/bootstrap/instance-files.ts";
import { GpgKeys } from "./gpg-keys.ts";

const script = instanceFile("packages.sh");
const pinned = (name: string) => new RegExp(`readonly ${name}_key=(\\w+)`).exec(script)?.[1] ?? "";
const kubernetes = "pkgs.k8s.io/core:/stable:";
const keys = new GpgKeys();
let root = "";

afterAll(() => keys.forget());
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "quorate-packages-"));
  write("etc/os-release", "ID=debian\nVERSION_CODENAME=bookworm\n");
  for (const folder of ["apt/sources.list.d", "containerd", "modules-load.d", "sysctl.d"])
    mkdirSync(join(root, "etc", folder), { recursive: true });
});
afterEach(() => rmSync(root, { recursive: true }));

function write(path: string, content: string | Buffer): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), content);
  chmodSync(join(root, path), 0o755);
}

/** Serves a file at a URL. */
const serve = (url: string, content: string | Buffer) => write(join("web", url), content);

/** Runs the script below `root`, with these keys as the ones that it knows, and with mirrors that serve `root`/web. */
function install(
  known: { readonly docker: string; readonly kubernetes: string },
  containerd = "SystemdCgroup = false",
  others: readonly string[] = [],
) {
  const pretended = {
    curl: `cat "${root}/web/\${@: -1}" 2>/dev/null || exit 22`,
    "apt-get": 'echo apt-get "$@"',
    systemctl: 'echo systemctl "$@"',
    containerd: `echo '${containerd}'`,
    ...Object.fromEntries(["dpkg", "apt-mark", "modprobe", "sysctl"].map((name) => [name, "true"])),
  };
  for (const [name, does] of Object.entries(pretended)) write(`bin/${name}`, `#!/bin/bash\n${does}\n`);
  const text = script
    .replaceAll(/(?<=[ ="])(?=\/etc\/)/g, root)
    .replaceAll("https://", "")
    .replace(pinned("docker"), known.docker)
    .replace(pinned("kubernetes"), known.kubernetes);
  write("script", text);
  const env = { PATH: [join(root, "bin"), "/usr/bin", "/bin"].join(delimiter) };
  return spawnSync("bash", [join(root, "script"), "1.36.3", ...others], { encoding: "utf8", env, timeout: 240_000 });
}

/** Fingerprints of the keys that apt trusts for a repository. */
function trusted(repository: string): readonly string[] {
  const keyring = join(root, `etc/apt/keyrings/${repository}.gpg`);
  if (!existsSync(keyring)) return [];
  const shown = String(keys.run("--show-keys", "--with-colons", keyring));
  return [...shown.matchAll(/^fpr:+(\w+)/gm)].map(([, fingerprint = ""]) => fingerprint);
}

test("apt trusts the key that is known and no other that is served with it", () => {
  const known = { docker: keys.make("docker"), kubernetes: keys.make("kubernetes") };
  keys.make("somebody else's");
  serve("download.docker.com/linux/debian/gpg", keys.exported("docker", "somebody else's"));
  serve(`${kubernetes}/v1.36/deb/Release.key`, keys.exported("kubernetes"));
  const { status, stdout, stderr } = install(known);
  expect({ status, said: status === 0 ? "" : stdout + stderr }).toEqual({ status: 0, said: "" });
  expect([trusted("docker"), trusted("kubernetes")]).toEqual([[known.docker], [known.kubernetes]]);
  expect(stdout).toMatch(/install .*containerd\.io=\d+\.\d+\.\* kubelet=1\.36\.3-\* kubeadm=1\.36\.3-\*/);
  expect(readFileSync(join(root, "etc/containerd/config.toml"), "utf8")).toBe("SystemdCgroup = true\n");
  // A containerd without that setting would put containers into other groups than the kubelet.
  expect(install(known, "no such line")).toMatchObject({ status: 1, stdout: expect.stringContaining("SystemdCgroup") });
});

test("where a repository serves an expired key, the renewed one comes from the newest minor", () => {
  const longAgo = ["--faked-system-time", "20200101T000000"];
  const known = { docker: keys.make("docks"), kubernetes: keys.make("helm", "1y", ...longAgo) };
  serve("download.docker.com/linux/debian/gpg", keys.exported("docks"));
  serve(`${kubernetes}/v1.36/deb/Release.key`, keys.exported("helm"));
  expect(install(known).status).not.toBe(0);
  expect(trusted("kubernetes")).toEqual([]);
  keys.run("--quick-set-expire", known.kubernetes, "never");
  serve("dl.k8s.io/release/stable.txt", "v1.40.2");
  serve(`${kubernetes}/v1.40/deb/Release.key`, keys.exported("helm"));
  expect(install(known).status).toBe(0);
  expect(trusted("kubernetes")).toEqual([known.kubernetes]);
});

test("B2: other packages are installed, and their own services never start", () => {
  const known = { docker: keys.make("docker-2"), kubernetes: keys.make("kubernetes-2") };
  serve("download.docker.com/linux/debian/gpg", keys.exported("docker-2"));
  serve(`${kubernetes}/v1.36/deb/Release.key`, keys.exported("kubernetes-2"));
  const { status, stdout } = install(known, undefined, ["haproxy", "keepalived"]);
  expect(status).toBe(0);
  expect(stdout).toMatch(/mask haproxy\.service[\s\S]*mask keepalived\.service[\s\S]*install .* haproxy keepalived/);
});
