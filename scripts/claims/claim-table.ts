import { readFileSync } from "node:fs";

/** A row of the table of claims: what is claimed, and the tests that would notice, each as `file`: part of its name. */
export interface Claim {
  readonly claim: string;
  readonly tests: readonly { readonly file: string; readonly names: readonly string[] }[];
}

/** Reads the table of security claims. */
export function readClaims(): Claim[] {
  const rows = readFileSync("test/claims/README.md", "utf8").matchAll(/^\| (?!Claim |---)(.+?) \| (.+) \|$/gm);
  return [...rows].map(([, claim = "", cited = ""]) => ({
    claim,
    tests: [...cited.matchAll(/`(test\/[\w./-]+)`(?:: ([^`]*?))?(?=; `test\/|$)/g)].map(
      ([, file = "", names = ""]) => ({
        file,
        names: names.split(";").flatMap((name) => (name.trim() === "" ? [] : [name.trim().replace(/[.…]+$/, "")])),
      }),
    ),
  }));
}

/** The names of a file's tests and groups of tests, as its source has them. */
export function titlesIn(file: string): string[] {
  const text = readFileSync(file, "utf8");
  const calls = text.matchAll(
    /\b(?:test|describe)(?:\.each\([\s\S]*?\)(?= ?\())?\(\s*(?:"((?:[^"\\]|\\.)*)"|`((?:[^`\\]|\\.)*)`)/g,
  );
  return [...calls].map(([, quoted, template]) => quoted ?? template ?? "");
}
