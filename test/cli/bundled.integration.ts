import { spawnSync } from "node:child_process";
import { globSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { clusterFile, specOf } from "../../src/adapters/cluster-files.ts";
import { standaloneControlPlane } from "../../src/constructs/desired.ts";
import { stackSettings, synth } from "../../src/constructs/synth.ts";

const root = join(import.meta.dirname, "../..");
let out: string;

beforeAll(() => {
  out = mkdtempSync(join(tmpdir(), "quorate-bundle-"));
  const { status, stderr } = spawnSync(process.execPath, ["scripts/build.ts", "--out", out], {
    cwd: root,
    encoding: "utf8",
  });
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
});
afterAll(() => rmSync(out, { recursive: true, force: true }));

function bundled(args: readonly string[], env: Record<string, string>) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(out, "cli.js"), ...args], {
    cwd: out,
    env: { HOME: out, ...env },
    encoding: "utf8",
  });
  return { status, said: stdout + stderr };
}

// A bundle may lack what its sources have: each kind of import is used once.
test("the bundled command line asks Google's library for credentials, and says what is wrong with them", () => {
  const file = join(root, "examples/demo/three-replicas.yaml");
  const { status, said } = bundled(["plan", file], { GOOGLE_APPLICATION_CREDENTIALS: join(out, "missing.json") });
  expect(status).toBe(1);
  expect(said).toMatch(/missing\.json[\s\S]*gcloud auth application-default login/);
  expect(said).not.toMatch(/defect/);
});

// The bundle leaves out most of the provider's bindings.
test.each(globSync("examples/*.yaml", { cwd: root }))(
  "the bundled command line synthesizes %s as the sources do",
  (example) => {
    const file = join(root, example);
    const spec = specOf(clusterFile(file, readFileSync(file, "utf8")));
    expect(bundled(["synth", file], {}).status).toBe(0);
    const made = JSON.parse(readFileSync(join(out, "cdktf.out/stacks", spec.name, "cdk.tf.json"), "utf8"));
    expect(made).toEqual(synth(stackSettings(spec), standaloneControlPlane(spec, false)));
  },
);

test("a command that needs more chunks than its earlier runs adds them to the compiled code", () => {
  const caches = mkdtempSync(join(out, "caches-"));
  const kept = join(caches, "quorate", "compiled");
  const sizeAfter = (...words: string[]) => {
    const file = join(root, "examples/three-replicas.yaml");
    expect(bundled(["plan", file, "--new", ...words], { XDG_CACHE_HOME: caches }).status).toBe(2);
    return readdirSync(kept).reduce((total, name) => total + statSync(join(kept, name)).size, 0);
  };
  expect(sizeAfter()).toBeLessThan(sizeAfter("--html", "plan.html"));
});

test("compiled code is kept for the user alone, is used again, and is made anew when it is not whole", () => {
  const caches = mkdtempSync(join(out, "caches-"));
  const kept = join(caches, "quorate", "compiled");
  const validate = () => bundled(["validate", join(root, "examples/three-replicas.yaml")], { XDG_CACHE_HOME: caches });
  const first = validate();
  expect(first.status).toBe(0);
  const [file, ...others] = readdirSync(kept).map((name) => join(kept, name));
  if (file === undefined) throw new Error("nothing was kept");
  expect(others).toEqual([]);
  expect(statSync(file).mode & 0o777).toBe(0o600);

  const { ino } = statSync(file);
  const bytes = readFileSync(file);
  expect(validate()).toEqual(first);
  expect(statSync(file).ino).toBe(ino);

  writeFileSync(file, bytes.fill(0, Math.floor(bytes.length / 2)));
  expect(validate()).toEqual(first);
  expect(statSync(file).ino).not.toBe(ino);
  expect(readFileSync(file).length).toBeGreaterThan(bytes.length / 2);
});

test("another release of Node.js gets compiled code of its own, even if its V8 is the same", () => {
  const caches = mkdtempSync(join(out, "caches-"));
  const otherRelease = "--import=data:text/javascript,Object.defineProperty(process,'version',{value:'v20.99.0'})";
  for (const NODE_OPTIONS of ["", otherRelease])
    expect(bundled(["--version"], { XDG_CACHE_HOME: caches, NODE_OPTIONS }).status).toBe(0);
  expect(readdirSync(join(caches, "quorate", "compiled"))).toHaveLength(2);
});

test("of a run that failed no compiled code is kept", () => {
  const caches = mkdtempSync(join(out, "caches-"));
  expect(bundled(["validate", "missing.yaml"], { XDG_CACHE_HOME: caches }).status).toBe(1);
  expect(readdirSync(caches)).toEqual([]);
});
