import { readFileSync } from "node:fs";
import { expect, test } from "@jest/globals";
import { codes } from "../../../src/cluster/codes.ts";
import { clusterJsonSchema } from "../../../src/cluster/json-schema.ts";
import { renderCode } from "../../../src/report/explain/explain-code.ts";
import { allKeys, renderKey } from "../../../src/report/explain/explain-key.ts";

const plain = { color: false, width: 80 };
const keys = allKeys(clusterJsonSchema());
const page = readFileSync("docs/diagnostics.md", "utf8");

test("every key of cluster files says what it is, within 80 columns", () => {
  expect(keys.map(({ path }) => path)).toEqual(
    expect.arrayContaining(["metadata.name", "spec.controlPlane.replicas.zone", "spec.terraform.backend.bucket"]),
  );
  for (const key of keys) {
    const [path, facts, ...description] = renderKey([key], [], plain).trimEnd().split("\n");
    expect(path).toBe(key.path);
    expect(facts).toMatch(/^ {2}\w/);
    expect(description.join("")).not.toBe("");
    expect(Math.max(...description.map(({ length }) => length))).toBeLessThanOrEqual(80);
  }
});

test("a key is shown with its type, values and default", () => {
  const port = keys.filter(({ path }) => path === "spec.endpoint.port");
  expect(renderKey(port, [], plain)).toContain("  integer; 1 to 65535; default 6443\n");
});

test("every code is explained, with what to do, and without the marks of Markdown", () => {
  for (const [code, { title }] of Object.entries(codes)) {
    const shown = renderCode(page, code, plain) ?? "";
    expect(shown.startsWith(`${code}: ${title}\n\n`)).toBe(true);
    expect(shown).toMatch(/^What to do: \S/m);
    expect(shown).not.toMatch(/```|\]\(|^#|<a /m);
  }
});

test("an example stays as it is written", () => {
  expect(renderCode(page, "Q049", plain)).toContain(
    "\n    spec:\n      endpoint:\n        allowedCidrs: [0.0.0.0/0]\n",
  );
});
