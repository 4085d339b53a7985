import { expect, test } from "@jest/globals";
import { commandsInMarkdown, commandsInSource, hole } from "./find-commands.ts";

test("commands are found in a page's blocks, pipes, substitutions and tables, but not in its sentences", () => {
  const page = [
    "The gcloud commands: `gcloud a\nb`.",
    "| `gcloud c --format='value(x)' \\| grep y` |",
    "```sh",
    'X=$(gcloud d) && echo | gcloud e \\\n--to="$(gcloud f)" >out # gcloud is quick',
    "```",
  ].join("\n");
  expect(commandsInMarkdown(page)).toEqual({
    blocks: ["gcloud d", 'gcloud e --to="$(gcloud f)"', "gcloud f"],
    inline: ["gcloud a b", "gcloud c --format='value(x)'"],
  });
});

test("commands are found in the source's strings, templates and lists of words, but not in its comments", () => {
  const source = [
    "// `gcloud comment`",
    'f("Run `gcloud a b`, or the gcloud commands below");',
    `f(\`gcloud c --zone=\${zone} | grep x\`);`,
    `f("gcloud", "d", name, \`--filter=name=(\${names})\`);`,
  ].join("\n");
  expect(commandsInSource(source)).toEqual([
    "gcloud a b",
    `gcloud c --zone=${hole}`,
    `gcloud 'd' '${hole}' '--filter=name=(${hole})'`,
  ]);
});
