import { parseSync } from "@swc/core";

/** Stands for a value that a template literal computes. */
export const hole = "\u{e000}";

const word = /(?:[^\s'"`|&;()<>\\]|\\.|'[^']*'|"[^"]*")+/.source;
/** Matches inside a lookahead, so that a command in another one's `$(…)` is found too. */
const command = new RegExp(`(?<=(?:^|[|&;\`]|\\$\\(|\\$ |run:) *)(?=(gcloud(?: +(?!#|\\d>)${word})+))`, "gm");

/** Returns the gcloud commands in shell code, or between backticks in a message, each on one line. */
export function commandsIn(text: string): readonly string[] {
  return [...text.replaceAll("\\\n", "").matchAll(command)].map(([, found = ""]) => found);
}

/** Returns the commands in a page's code blocks, and those in its sentences and tables. */
export function commandsInMarkdown(page: string): { blocks: readonly string[]; inline: readonly string[] } {
  const fence = /^ *```.*\n([\s\S]*?)^ *```$/gm;
  const spans = [...page.replace(fence, "").matchAll(/`([^`]+)`/g)];
  return {
    blocks: [...page.matchAll(fence)].flatMap(([, code = ""]) => commandsIn(code)),
    inline: spans.flatMap(([, code = ""]) => commandsIn(code.replace(/\s+/g, " ").replaceAll("\\|", "|"))),
  };
}

/** Returns the commands in a TypeScript file's strings, templates and lists of words, with `hole` for what is computed. */
export function commandsInSource(source: string): readonly string[] {
  const texts: string[] = [];
  JSON.stringify(parseSync(source, { syntax: "typescript" }), (_, node: unknown) => {
    const words = Array.isArray(node) ? node.map((item) => textOf(item?.expression) ?? hole) : [];
    texts.push(words[0] === "gcloud" ? `gcloud '${words.slice(1).join("' '")}'` : (textOf(node) ?? ""));
    return typeof node === "bigint" ? undefined : node;
  });
  return texts.flatMap(commandsIn);
}

function textOf(node: unknown): string | undefined {
  const { type, value, quasis } = Object(node);
  if (type === "StringLiteral") return value;
  return type === "TemplateLiteral" ? quasis.map(({ cooked }: { cooked: string }) => cooked).join(hole) : undefined;
}
