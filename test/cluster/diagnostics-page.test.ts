import { readFileSync } from "node:fs";
import { describe, expect, test } from "@jest/globals";
import { codes } from "../../src/cluster/codes.ts";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { validFileOver } from "../kit/cluster/valid-file.ts";

const page = readFileSync("docs/diagnostics.md", "utf8");
const sections = page
  .split(/^### /m)
  .slice(1)
  .map((section) => ({
    heading: section.slice(0, section.indexOf("\n")),
    example: /```yaml\n([\s\S]*?)```/.exec(section)?.[1],
    remedy: /\*\*What to do:\*\* \S/.test(section),
  }));

test("docs/diagnostics.md has exactly the codes of the registry, in order, under their titles", () => {
  expect(sections.map(({ heading }) => heading)).toEqual(
    Object.entries(codes).map(([code, { title }]) => `${code}: ${title}`),
  );
});

/** Examples that cannot be written on a page. */
const notShowable = new Set(["Q005", "Q007"]);

describe("each section has a remedy, and an example that draws its code", () => {
  test.each(sections)("$heading", ({ heading, example, remedy }) => {
    const code = heading.slice(0, 4);
    expect(remedy).toBe(true);
    // Those of a deletion are about what is in the cloud.
    if (code >= "Q130" && code <= "Q134") return;
    // Plans' refusals need more than a file.
    if ((code >= "Q050" && code < "Q090") || ["Q094", "Q096", "Q101", "Q129"].includes(code)) return;
    if (["Q102", "Q105", "Q107", "Q108", "Q109"].includes(code)) return;
    // Too long for a page; a live cluster.
    if (["Q113", "Q116", "Q117", "Q146"].includes(code)) return;
    // Only a restore or a deletion draws these.
    if (code >= "Q170" && code <= "Q175") return;
    // Only validation, and a live cluster, draw these.
    if (code === "Q141" || code === "Q142") return;
    // A live cluster; too long for a page.
    if (code >= "Q150" && code <= "Q152") return;
    // Only an upgrade of a live cluster draws these.
    if (code >= "Q184" && code <= "Q186") return;
    // Only an unreachable zone draws these.
    if (code === "Q155" || code === "Q156") return;
    // Only a rehearsal draws these.
    if (code === "Q135" || code === "Q136") return;
    expect(example).toBeDefined();
    if (notShowable.has(code) || example === undefined) return;
    // What is wrong with the text itself would be lost in laying it over another.
    const text = code < "Q010" ? example : validFileOver(example);
    expect(parseClusterFile(text, "cluster.yaml").diagnostics.map((found) => found.code)).toContain(code);
  });
});
