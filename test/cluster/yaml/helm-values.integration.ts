import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import fc from "fast-check";
import { ensureHelm } from "../../../scripts/kubernetes/programs.ts";
import { seedOf } from "../../kit/seed.ts";
import { parseValues } from "./values-file.ts";

const seed = seedOf(process.env["QUORATE_SEED"] || "1");
const folder = mkdtempSync(join(tmpdir(), "quorate-values-"));
let helm = "";

beforeAll(async () => {
  helm = join(await ensureHelm({ log: (line) => process.stderr.write(`${line}\n`) }), "helm");
  mkdirSync(join(folder, "chart/templates"), { recursive: true });
  writeFileSync(join(folder, "chart/Chart.yaml"), "{ apiVersion: v2, name: echo, version: 1.0.0 }");
  writeFileSync(join(folder, "chart/templates/echo.yaml"), 'values: "{{ toJson .Values | b64enc }}"');
}, 1_800_000);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Returns what a chart's templates see of a values file. */
function seenByChart(values: string): Record<string, unknown> {
  writeFileSync(join(folder, "values"), values);
  const options = { cwd: folder, env: { HOME: folder }, encoding: "utf8" } as const;
  const rendered = execFileSync(helm, ["template", "./chart", "--values=values"], options);
  return JSON.parse(Buffer.from(/values: "(.*)"/.exec(rendered)?.[1] ?? "", "base64").toString());
}

const pieces = (all: string) => fc.array(fc.constantFrom(...all.split(" ")), { minLength: 1, maxLength: 5 });
const words = "y n yes no on off true false null ~ .inf .nan 2001-01-31 2001-01-31T10:00:00Z 1:20 = << 1e999 0b-1";
const unquoted = fc.oneof(
  { weight: 4, arbitrary: pieces("0 0 1 7 9 10 644 _ . . - + e E 0x 0o 0b 0X f").map((all) => all.join("")) },
  fc.mixedCase(fc.constantFrom(...words.split(" "))),
  pieces("ж Ω 語 ⚠️ – … ， \u00a0 \u200d a : # / ${a} %{b} \\").map((all) => `a${all.join("")}z`),
);
const escaped = pieces("a \\x20 \\t \\n \\0 \\e \\x7f \\N \\_ \\L \\P \\uFEFF \\uFFFF \\U0001F680 \\\\").map(
  (all) => `"${all.join("")}"`,
);
const scalar = fc.oneof(
  { weight: 6, arbitrary: unquoted },
  unquoted.chain((text) => fc.constantFrom(`'${text}'`, `!!str ${text}`, `|\n    ${text}`, `>-\n    ${text}\n    b`)),
  escaped,
);
const pairs = fc.uniqueArray(fc.constantFrom("a", "b", "c", "<<"), { minLength: 1 });
const merging = fc.tuple(pairs, pairs, fc.constantFrom("*p", "[*p, *q]", "[*q, *p]")).map(([inner, outer, from]) => {
  const map = (keys: string[], own: number, source: string) =>
    `{ ${keys.map((key) => `${key}: ${key === "<<" ? source : own}`).join(", ")} }`;
  return `p: &p { a: 1, b: 1 }\n  q: &q ${map(inner, 2, "*p")}\n  r: ${map(outer, 3, from)}\n  s: [*q]`;
});
const entry = fc.oneof(
  { weight: 6, arbitrary: scalar.map((text) => `v: ${text}`) },
  // Helm refuses null as a key.
  { weight: 3, arbitrary: unquoted.filter((key) => !/^(~|null)$/i.test(key)).map((key) => `${key}: v`) },
  merging,
);

test(`a chart sees through Quorate what it sees in a values.yaml, unless the file is refused (seed ${seed})`, () => {
  const entries = [...new Set(fc.sample(entry, { seed, numRuns: 1500 }))];
  const accepted = entries.flatMap((text) => {
    const { values } = parseValues(`case:\n  ${text}\n`);
    return values === undefined ? [] : [{ text, value: Object(values).case as unknown }];
  });
  expect(accepted.length).toBeGreaterThan(entries.length * 0.8);
  const direct = seenByChart(accepted.map(({ text }, at) => `case${at}:\n  ${text}\n`).join(""));
  // Replicas hand the values to Helm as JSON in UTF-8.
  const handed = seenByChart(JSON.stringify(Object.fromEntries(accepted.map(({ value }, at) => [`case${at}`, value]))));
  const differing = accepted
    .map(({ text }, at) => ({
      text,
      helm: JSON.stringify(direct[`case${at}`]),
      ours: JSON.stringify(handed[`case${at}`]),
    }))
    .filter((each) => each.helm !== each.ours);
  expect(differing).toEqual([]);
});
