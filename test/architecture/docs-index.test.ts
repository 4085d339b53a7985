import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "@jest/globals";

const read = (path: string): string => readFileSync(path, "utf8");

/** Lists the anchors of a page: those that GitHub gives to its headings, and explicit ones. */
function anchors(page: string): string[] {
  const headings = [...page.matchAll(/^#+ (.+)$/gm)].map(([, heading = ""]) =>
    heading
      .toLowerCase()
      .replace(/[^a-z0-9 -]/g, "")
      .replaceAll(" ", "-"),
  );
  return [...headings, ...[...page.matchAll(/<a id="([^"]+)">/g)].map(([, id = ""]) => id)];
}

test("the README links to every page of docs, except those that only point to another", () => {
  const pages = readdirSync("docs")
    .filter((name) => name.endsWith(".md"))
    .map((name) => join("docs", name))
    .filter((path) => !/^# .+\n\nSee \[.+\)\.\n$/.test(read(path)));
  expect(pages).toContain("docs/limits.md");
  expect(pages.filter((path) => !read("README.md").includes(`](${path})`))).toEqual([]);
});

// If a heading must change, keep its old anchor with <a id="…"></a>.
test("D15: every page and anchor that a released program or example names still exists", () => {
  const links = read(join(import.meta.dirname, "released-links.txt"))
    .trim()
    .split("\n");
  const broken = links.filter((link) => {
    const [path = "", anchor] = link.split("#");
    return !existsSync(path) || (anchor !== undefined && !anchors(read(path)).includes(anchor));
  });
  expect(broken).toEqual([]);
});

test("every safety rule and requirement that src or test names is defined in the docs", () => {
  const tables = read("docs/safety.md") + read("docs/architecture.md");
  const defined = [...tables.matchAll(/^\| ([RABCD]\d+) \|/gm)].map(([, id]) => id);
  const named = ["src", "test"]
    .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => join(folder, name)))
    .filter((path) => /\.(?:ts|py|sh|md)$/.test(path))
    .flatMap((path) =>
      [...read(path).matchAll(/(?<![\w%])([RABCD][1-9]\d?)[a-f]?\b/g)].map(([, id]) => ({ id, path })),
    );
  expect(named.map(({ id }) => id)).toContain("R11");
  expect(named.filter(({ id }) => !defined.includes(id))).toEqual([]);
});
