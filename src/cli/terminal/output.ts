import type { Abilities } from "./abilities.ts";
import { toAscii } from "./ascii.ts";

const colors = /\p{Cc}\[[\d;]*m/gu;

/**
 * A text as a stream can show it. Texts are written with all that a terminal may have, and lose it here: so standard output
 * and standard error each get what suits them.
 */
export function shownWith(text: string, { color, unicode }: Abilities): string {
  const shown = color ? text : text.replace(colors, "");
  return unicode ? shown : toAscii(shown);
}

/**
 * What writes to a stream until that fails, and from then on drops everything: a broken pipe or a lost terminal must not end
 * what the process is doing. `onLost` is called with the first failure.
 */
export function outputTo(
  stream: NodeJS.WritableStream,
  abilities: Abilities,
  onLost: (error: NodeJS.ErrnoException) => void,
): (text: string) => void {
  let lost = false;
  stream.on("error", (error) => {
    if (lost) return;
    lost = true;
    onLost(error);
  });
  return (text) => {
    if (!lost) stream.write(shownWith(text, abilities));
  };
}
