import { stripVTControlCharacters } from "node:util";

/** Breaks a text at spaces into lines of at most `width` characters; longer words stay whole. Colours take no room. */
export function wrap(text: string, width: number): readonly string[] {
  const lines: string[] = [];
  let line = "";
  for (const word of text.split(/ +/)) {
    if (line !== "" && widthOf(line) + 1 + widthOf(word) > width) {
      lines.push(line);
      line = word;
    } else {
      line = line === "" ? word : `${line} ${word}`;
    }
  }
  return [...lines, line];
}

/** The lines of a box are laid out already. */
const boxed = /^[╷│╵]/;
/** So is what moves the cursor to redraw a line. */
const painted = /\r|\p{Cc}\[\d*[A-K]/u;

/** Breaks each line of a text that is wider than the terminal, and indents what follows as its beginning. */
export function wrapLines(text: string, width: number): string {
  return text
    .split("\n")
    .flatMap((line) => {
      const bare = stripVTControlCharacters(line);
      if (bare.length <= width || boxed.test(bare) || painted.test(line)) return [line];
      const indent = /^ */.exec(line)?.[0] ?? "";
      return wrap(line.slice(indent.length), width - indent.length).map((part) => indent + part);
    })
    .join("\n");
}

function widthOf(text: string): number {
  return text.includes("\u001b") ? stripVTControlCharacters(text).length : text.length;
}
