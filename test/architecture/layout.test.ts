import { existsSync, readdirSync, readFileSync } from "node:fs";
import { expect, test } from "@jest/globals";

test("no folder of src has more than 20 files", () => {
  const files = readdirSync("src", { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const folders = Map.groupBy(files, ({ parentPath }) => parentPath);
  expect([...folders].filter(([, inside]) => inside.length > 20).map(([folder]) => folder)).toEqual([]);
});

test("the files that docs/architecture.md names for additions exist, unless they are still to be written", () => {
  const [, section = ""] =
    /## What an addition touches(.*?)\n## /s.exec(readFileSync("docs/architecture.md", "utf8")) ?? [];
  const withoutPlanned = section.replaceAll(/\(planned\) \|[^|]*/g, "");
  const paths = [...withoutPlanned.matchAll(/`((?:src|test|quorate)\/[^`K]*)`/g)].map(([, path = ""]) =>
    path.replace(/^quorate/, "src/bootstrap/instance/quorate"),
  );
  expect(paths).toContain("src/change/required-gates.ts");
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
});
