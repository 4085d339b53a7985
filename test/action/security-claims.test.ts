import { existsSync, readFileSync } from "node:fs";
import { describe, expect, test } from "@jest/globals";
import { readClaims, titlesIn } from "../../scripts/claims/claim-table.ts";
import { readMutations } from "../../scripts/claims/read-mutations.ts";

const claims = readClaims();
const mutations = await readMutations();
const has = (file: string, name: string) => titlesIn(file).some((title) => title.includes(name));

describe("test/claims/README.md names, for each claim, a test that would notice", () => {
  test("there are claims", () => {
    expect(claims.length).toBeGreaterThan(10);
  });

  test.each(claims.map(({ claim, tests }) => [claim, tests] as const))("%s", (_, tests) => {
    expect(tests.length).toBeGreaterThan(0);
    for (const { file, names } of tests) {
      expect([file, existsSync(file)]).toEqual([file, true]);
      for (const name of names) expect([name, has(file, name)]).toEqual([name, true]);
    }
  });
});

describe("a line of the code is broken on purpose for each claim (`npm run test:claims`)", () => {
  test.each(claims.map(({ claim }) => claim))("%s", (claim) => {
    expect(mutations.filter((mutation) => claim.startsWith(mutation.claim))).not.toEqual([]);
  });

  test.each(mutations.map((mutation) => [mutation.file, mutation.find, mutation] as const))(
    "%s: %j stands there once, and a test that the claim names would notice",
    (file, find, { claim, replace, test, name }) => {
      expect(readFileSync(file, "utf8").split(find)).toHaveLength(2);
      expect(replace).not.toBe(find);
      const [row, ...others] = claims.filter((each) => each.claim.startsWith(claim));
      expect([claim, row !== undefined, others]).toEqual([claim, true, []]);
      expect(row?.tests.map((cited) => cited.file)).toContain(test);
      expect([name, has(test, name)]).toEqual([name, true]);
    },
  );
});
