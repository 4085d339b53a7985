import { describe, expect, test } from "@jest/globals";
import { addInstances } from "../../../src/cluster/edit/add-instances.ts";
import type { Edited } from "../../../src/cluster/edit/edited.ts";
import { removeInstances } from "../../../src/cluster/edit/remove-instances.ts";
import { parseClusterFile } from "../../../src/cluster/parse.ts";
import { validFile, validFileWith } from "../../kit/cluster/valid-file.ts";
import { found } from "../found.ts";
import { parseValues } from "./values-file.ts";

const withPools = (pools: string, top = "") =>
  `${validFile.replace("spec:", `${top}spec:`)}  addons: { network: flannel }\n  workers:\n${pools}`;

test("a mapping's own keys win over merged ones, and of those the first", () => {
  const top =
    "x-small: &small { size: 1, zones: [europe-west1-b] }\nx-spot: &spot { <<: *small, spot: true, size: 2 }\n";
  const pools =
    "    - { name: a, <<: [*spot, *small] }\n    - { size: 3, name: b, <<: *spot, labels: { <<: { k: v } } }";
  expect(parseClusterFile(withPools(pools, top), "prod.yaml").spec?.workers).toMatchObject([
    { name: "a", size: 2, spot: true, zones: ["europe-west1-b"] },
    { name: "b", size: 3, spot: true, labels: { k: "v" } },
  ]);
});

test("the kind of a section may be merged", () => {
  const text = validFileWith("{ kind: gcs, bucket", "{ <<: { kind: gcs }, bucket");
  expect(parseClusterFile(text, "prod.yaml").spec?.terraform.backend.kind).toBe("gcs");
});

test("a mistake in a merged key is reported where it is written", () => {
  const top = "x-pool: &pool\n  size: 1\n  zones: [us-east1-b]\n  color: red\n";
  expect(found(withPools("    - { name: a, <<: *pool }", top))).toEqual(["Q024 7:11", "Q010 8:3"]);
});

test.each(["<<: text", "<<: [[]]", "<<: *nowhere", "b: &b { <<: *b }"])("%s is refused", (values) => {
  expect(parseValues(values).codes).toBe("Q008");
});

test("values take aliases and merge keys, and a quoted << is a key like any other", () => {
  const { values } = parseValues('a: &a { cpu: 1, ram: 2 }\nb: *a\nc: { <<: *a, cpu: 3 }\nd: { "<<": *a }');
  const a = { cpu: 1, ram: 2 };
  expect(values).toEqual({ a, b: a, c: { cpu: 3, ram: 2 }, d: { "<<": a } });
});

test.each([
  ["lists", "[]", (at: number) => `[*a${at}, *a${at}, *a${at}]`, "Q113"],
  ["a long text", "b".repeat(80_000), () => "[*a0]", "Q113"],
  ["merge keys", "{ b: 1 }", (at: number) => `{ <<: [*a${at}, *a${at}, *a${at}] }`, ""],
  ["depth", "[]", (at: number) => `[[[*a${at}]]]`, "Q006"],
])("what aliases expand to is bounded: %s", (_, first, next, code) => {
  const levels = Array.from({ length: 30 }, (_, at) => `a${at + 1}: &a${at + 1} ${next(at)}`);
  const { diagnostics } = parseValues([`a0: &a0 ${first}`, ...levels].join("\n"));
  expect([...new Set(diagnostics.map((each) => each.code))].join()).toBe(code);
});

describe("edits of replicas that share keys", () => {
  const text = validFile
    .replace("- zone: europe-west1-b", "- &large\n        zone: europe-west1-b\n        machineType: n2-standard-8")
    .replace(/- (zone: europe-west1-[cd])/g, "- <<: *large\n        $1");
  const machines = (outcome: object) =>
    (outcome as Edited).spec.controlPlane.replicas.map(({ name, machineType }) => `${name} ${machineType}`);

  test("adding and removing keep what the others merge", () => {
    const added = addInstances(text, "prod.yaml", { zones: ["c", "d"] });
    const large = ["b", "c", "d"].map((zone) => `prod-${zone} n2-standard-8`);
    expect(machines(added)).toEqual([...large, "prod-c-2 e2-standard-4", "prod-d-2 e2-standard-4"]);
    const removed = removeInstances((added as Edited).text, "prod.yaml", ["prod-c", "prod-d-2"]);
    expect(machines(removed)).toEqual([large[0], large[2], "prod-c-2 e2-standard-4"]);
  });

  test("the entry with the anchor can get a name, which the others do not inherit", () => {
    const added = addInstances(text, "prod.yaml", { zones: ["b", "b"] });
    expect(machines(added).slice(0, 3)).toEqual(["b", "c", "d"].map((zone) => `prod-${zone} n2-standard-8`));
  });

  test("removing the entry with the anchor is refused, with the way out", () => {
    const { text: five } = addInstances(text, "prod.yaml", { zones: ["c", "d"] }) as Edited;
    expect(removeInstances(five, "prod.yaml", ["prod-b", "prod-c-2"])).toMatchObject({
      refused: [{ code: "Q071", remedy: expect.stringContaining("begins with x-") }],
    });
  });
});
