import { palette } from "../palette.ts";
import { wrap } from "../terminal/wrap.ts";

/**
 * The section of docs/diagnostics.md about a code, for a terminal: paragraphs are wrapped again, examples stay as they are.
 * undefined where the page has none.
 */
export function renderCode(
  page: string,
  code: string,
  { color, width }: { readonly color: boolean; readonly width: number },
): string | undefined {
  const paint = palette(color);
  const section = page.split(/^#{2,3} /m).find((each) => each.startsWith(`${code}: `));
  if (section === undefined) return undefined;
  // Extra anchors keep the links working that released programs print.
  const [heading = "", ...blocks] = section
    .replace(/^<a id=.*$/gm, "")
    .trim()
    .split(/\n{2,}/);
  const shown = blocks.join("\n\n").split(/^(```[\s\S]*?^```)$/m);
  const laidOut = shown.flatMap((part) => {
    if (part.startsWith("```")) return [example(part)];
    const paragraphs = part.split("\n\n").filter((text) => text.trim() !== "");
    return paragraphs.map((text) => bold(wrap(plain(text), width).join("\n"), paint.bold));
  });
  return `${[paint.bold(heading), ...laidOut].join("\n\n")}\n`;
}

function example(block: string): string {
  return block
    .split("\n")
    .slice(1, -1)
    .map((line) => `    ${line}`.trimEnd())
    .join("\n");
}

/** Without the targets of links, which lead from one page to another. */
function plain(text: string): string {
  return text
    .trim()
    .replaceAll("\n", " ")
    .replace(/\[([^\]]+)\]\([^)]+\)/g, "$1");
}

function bold(text: string, tint: (text: string) => string): string {
  return text.replace(/\*\*([^*]+)\*\*/g, (_, words: string) => tint(words));
}
