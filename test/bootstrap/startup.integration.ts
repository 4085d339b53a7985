import { execFileSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "@jest/globals";
import { instanceFile, instanceFiles } from "../../src/bootstrap/instance-files.ts";
import { startupScript } from "../../src/bootstrap/startup-script.ts";

const installed = "var/lib/quorate/program";
const started = "systemctl restart --no-block quorate-agent.service quorate-boot.service";
let root = "";

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "quorate-startup-"));
});
afterEach(() => rmSync(root, { recursive: true }));

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
  chmodSync(join(root, path), 0o755);
}

/** What the script says and does, in a file system below `root`. No program that asks the network gets an answer. */
function start(): string {
  const pretended = { systemctl: 'echo systemctl "$@"', curl: "exit 7", "apt-get": "exit 100" };
  for (const [name, does] of Object.entries(pretended)) write(`bin/${name}`, `#!/bin/sh\n${does}\n`);
  write("script", startupScript().replaceAll(/(?<=[ =])(?=\/(etc|var\/lib)\/)/g, root));
  const path = [join(root, "bin"), "/usr/bin", "/bin"].join(delimiter);
  // As the service of GCE that runs it: without HOME.
  return execFileSync("bash", [join(root, "script")], {
    encoding: "utf8",
    env: { PATH: path, QUORATE_ETC: join(root, "etc") },
    timeout: 240_000,
  });
}

/** Files below a folder of `root`. */
function files(folder: string): readonly string[] {
  return readdirSync(join(root, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(join(root, folder).length + 1))
    .sort();
}

test("what the script installs can be loaded, over what any other version has left", () => {
  // Python would take this package before the module of its name; the other two it does not read.
  write(`${installed}/quorate/settings/__init__.py`, "raise RuntimeError('of another version')\n");
  write(`${installed}/quorate/roles.py`, "raise RuntimeError('of another version')\n");
  write("var/lib/quorate/quorate/__init__.py", "raise RuntimeError('of another version')\n");
  // A boot that finds everything in place does the same.
  for (const _ of ["first", "again"]) {
    expect(start()).toContain(started);
    expect(files(installed).map((name) => [name, readFileSync(join(root, installed, name), "utf8")])).toEqual(
      instanceFiles().flatMap((name) => (name === "startup.sh" ? [] : [[name, instanceFile(name)]])),
    );
  }
  // Not to boot this machine: with no such word, all modules are loaded, and nothing is done.
  const load = "python3 -B -m quorate not-boot 2>&1 || true";
  expect(execFileSync("sh", ["-c", load], { cwd: join(root, installed), encoding: "utf8" })).toBe(
    "usage: python3 -m quorate boot|agent|update\n",
  );
});

test("where nothing can be written, what an earlier boot has installed is started, and no draft is taken for a file", () => {
  start();
  write(`${installed}/quorate/earlier.py`, "");
  write("bin/tar", "#!/bin/sh\nexit 1\n");
  expect(start()).toContain(started);
  expect(files(installed)).toContain("quorate/earlier.py");
  rmSync(join(root, "bin/tar"));
  write("etc/kubernetes/quorate/audit-policy.yaml", "of another version");
  write("bin/mv", '#!/bin/sh\ncase "$*" in */etc/*) exit 1 ;; esac\nexec /bin/mv "$@"\n');
  expect(start()).toMatch(/cannot install this agent.*systemctl restart/s);
  expect(files(installed)).toContain("quorate/__main__.py");
  const drafts = files("etc").filter((path) => /new|draft|tmp/.test(path));
  expect(drafts.length).toBeGreaterThan(0);
  for (const draft of drafts) expect(basename(draft)).toMatch(/^\./);
});

test("systemd knows every setting of the units, and tries a boot again after any failure that may pass", () => {
  start();
  const unit = (name: string) => join(root, "etc/systemd/system", name);
  const verify = 'command -v systemd-analyze >/dev/null || exit 0; systemd-analyze verify "$@" 2>&1';
  const units = ["quorate-boot.service", "quorate-agent.service", "quorate-update.service"].map(unit);
  expect(execFileSync("sh", ["-c", verify, "sh", ...units], { encoding: "utf8" })).toBe("");
  const status = execFileSync("python3", ["-B", "-c", "from quorate.journal import NEEDS_HELP; print(NEEDS_HELP)"], {
    cwd: join(root, installed),
    encoding: "utf8",
  });
  expect(readFileSync(unit("quorate-boot.service"), "utf8")).toContain(`\nRestartPreventExitStatus=${status}`);
});
