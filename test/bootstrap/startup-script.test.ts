import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "@jest/globals";
import { compactPython } from "../../src/bootstrap/compact-python.ts";
import { instanceFile, instanceFiles } from "../../src/bootstrap/instance-files.ts";
import { startupScript } from "../../src/bootstrap/startup-script.ts";
import { literal, unliteral } from "../../src/constructs/cdktf/literal.ts";

const script = startupScript();

test("the startup script leaves room for another tenth below GCE's 256 KiB for a metadata value", () => {
  expect(Buffer.byteLength(script)).toBeLessThan(230 * 1024);
});

test("every file that runs on an instance is in it", () => {
  const folder = join(import.meta.dirname, "../../src/bootstrap/instance");
  const found = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !/__pycache__|\.md$/.test(join(entry.parentPath, entry.name)))
    .map((entry) => join(entry.parentPath, entry.name).slice(folder.length + 1));
  expect(found.sort()).toEqual(instanceFiles());
  const written = [...script.matchAll(/install_file (\S+) \d+ <<'(\w+)'\n([\s\S]*?)^\2$/gm)];
  const embedded = instanceFiles().filter((name) => name !== "startup.sh");
  expect(written).toHaveLength(embedded.length);
  for (const name of embedded) {
    // Python modules keep their paths below the program's folder. The kubelet's drop-in gets another name.
    const place = name.endsWith(".py") ? `"$program.new"/${name}` : name.replace("kubelet-guard", "20-quorate");
    const text = written.find(([, path]) => path?.endsWith(place))?.[3];
    expect([name, text]).toEqual([name, (name.endsWith(".py") ? compactPython : String)(instanceFile(name))]);
  }
  expect(script).not.toContain("# @");
});

test("nothing in it looks like a secret, and nothing is particular to a cluster", () => {
  expect(script).not.toMatch(/BEGIN [A-Z ]*(PRIVATE KEY|CERTIFICATE(?! REQUEST))|ya29\.|[a-z0-9]{6}\.[a-z0-9]{16}\b/);
  expect(script).not.toMatch(/acme|prod-|demo-/);
});

test("another process builds the same text, so a plan shows no change between runs", () => {
  const source = JSON.stringify(new URL("../../src/bootstrap/startup-script.ts", import.meta.url).href);
  const program = `process.stdout.write((await import(${source})).startupScript())`;
  const options = { cwd: tmpdir(), env: { TZ: "Asia/Tokyo", LC_ALL: "sv_SE.UTF-8" }, encoding: "utf8" } as const;
  expect(execFileSync(process.execPath, ["--input-type=module", "--eval", program], options)).toBe(script);
});

test("Terraform can take it as it is", () => {
  expect(script).not.toMatch(/\$\$\{|%%\{/);
  expect(unliteral(literal(script))).toBe(script);
});
