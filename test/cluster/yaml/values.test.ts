import { describe, expect, test } from "@jest/globals";
import type { ClusterSpec } from "../../../src/cluster/cluster-spec.ts";
import { parseClusterFile } from "../../../src/cluster/parse.ts";
import { desiredControlPlane } from "../../../src/constructs/desired.ts";
import { propose } from "../../../src/propose/propose.ts";
import { chartsOf } from "../../../src/topology/workloads/charts.ts";
import { fileWithValues, parseValues } from "./values-file.ts";

describe("an ambiguous value is read as Helm reads it, with a warning that names both spellings", () => {
  test.each([
    ["off", false],
    ["Yes", true],
    ["0644", 420],
    ["1_000_000", 1_000_000],
    ["1.10", 1.1],
  ])("%s", (written, value) => {
    const { values, diagnostics } = parseValues(`a: ${written}`);
    expect(values).toEqual({ a: value });
    const remedy = expect.stringContaining(`Write ${value}, or "${written}" in quotes`);
    expect(diagnostics).toMatchObject([{ code: "Q118", severity: "warning", remedy }]);
  });

  test("quotes, a tag and a block keep text", () => {
    const { values, codes } = parseValues(`a: "off"\n'on': !!str 0644\nb: |-\n  no\nc: 0.5`);
    expect([values, codes]).toEqual([{ a: "off", on: "0644", b: "no", c: 0.5 }, ""]);
  });

  test("the warning does not repeat a password", () => {
    const { diagnostics, codes } = parseValues("password: 07654321\nenv: [{ name: API_KEY, value: 76_54321 }]");
    expect(codes).toBe("Q115,Q118,Q115,Q118");
    expect(JSON.stringify(diagnostics)).not.toContain("54321");
  });
});

describe("a cluster that runs with the YAML 1.2 reading", () => {
  const spec = (values: string) => parseValues(values).spec as ClusterSpec;
  const observed = desiredControlPlane(spec('ssl: "off"\nfiles: [{ mode: 644 }]\nat: { "y": 1, x: 1 }\nsize: 1'));
  const announced = (values: string) => {
    const [replica] = propose({ spec: spec(values), observed, basis: "state" }).steps.at(-1)?.after?.replicas ?? [];
    return replica && chartsOf(replica).get("shop")?.["values"];
  };

  test("has an empty plan", () => {
    expect(announced("ssl: off\nfiles: [{ mode: 0644 }]\nat: { y: 1, x: 1 }\nsize: 1")).toBeUndefined();
  });

  test("keeps these values when others change, and gets Helm's reading of new ones", () => {
    const values = announced("ssl: off\nfiles: [{ mode: 0644, new: no }]\nat: { y: 1, x: 2 }\nsize: 2");
    expect(values).toEqual({ ssl: "off", files: [{ mode: 644, new: false }], at: { y: 1, x: 2 }, size: 2 });
  });

  test("gets a value once the file spells it out", () => {
    expect(announced("ssl: false\nfiles: [{ mode: 0644 }]")).toEqual({ ssl: false, files: [{ mode: 644 }] });
  });
});

describe("free text", () => {
  const texts = [
    "Привет, мир",
    "Καλημέρα",
    "⚠️ Shop – 3 m²…",
    "«oui»\u00a0!",
    "می\u200cخواهم",
    "你好，世界",
    "👩\u200d💻",
  ];

  test.each(texts)("%s arrives unchanged as a key, unquoted, quoted and in a block", (text) => {
    const { values, codes } = parseValues(`${text}: ${text}\nb: "${text}"\nc: |\n  ${text}\n`);
    expect([values, codes]).toEqual([{ [text]: text, b: text, c: `${text}\n` }, ""]);
  });

  test.each(["\u00a0 a: 1", "a: true\u200b", "a: \u201c1.10\u201d", 'a: "b\u0085c"'])("%j is mangled YAML", (text) => {
    expect(parseValues(text).codes).toBe("Q017");
  });

  test("hides no mistake elsewhere, and is not blamed for one", () => {
    const text = fileWithValues("a: Привет");
    const codes = (changed: string) => parseClusterFile(changed, "prod.yaml").diagnostics.map(({ code }) => code);
    expect(codes(text.replace("name: prod", "name: pr\u043ed"))).toEqual(["Q017"]);
    expect(codes(text.replace("  region:", "  region: [\n  other:"))).toEqual(["Q001"]);
    expect(codes(`${text}\tb: 1\n`)).toEqual(["Q001"]);
  });
});

test.each([
  ["many keys", Array.from({ length: 9500 }, (_, at) => `key${at}: 1`).join("\n")],
  ["one long text", `a: ${"b".repeat(500_000)}`],
  ["two megabytes", `a: ${"b".repeat(2_000_000)}`],
])("values that are too large are told the limit: %s", (_, values) => {
  expect(JSON.stringify(parseValues(values).diagnostics)).toContain("96 KiB");
});
