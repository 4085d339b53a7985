import { clusterJsonSchema } from "../../cluster/json-schema.ts";
import { nearest } from "../../cluster/nearest.ts";
import { quote } from "../../cluster/quote.ts";
import { renderCode } from "../../report/explain/explain-code.ts";
import { allKeys, type Key, renderKey } from "../../report/explain/explain-key.ts";
import type { ExitCode } from "../exit.ts";
import type { Screen } from "../screen.ts";
import { diagnosticsPage } from "./diagnostics-page.ts";

/**
 * `quorate explain`: what a diagnostic's code means and what to do, or what a key of cluster files is for. Without a subject,
 * all keys. The end of a key's path is enough.
 */
export function explain(subject: string | undefined, screen: Screen): ExitCode {
  const keys = allKeys(clusterJsonSchema());
  if (subject === undefined) return show(renderKey([], keys, screen), screen);
  const page = /^Q\d+$/i.test(subject) ? renderCode(diagnosticsPage(), subject.toUpperCase(), screen) : undefined;
  if (page !== undefined) return show(page, screen);
  const path = subject.replace(/\[\d*\]/g, "");
  const found = keys.filter((key) => `.${key.path}`.endsWith(`.${path}`));
  if (found.length > 0) return show(renderKey(found, keysBelow(found, keys), screen), screen);
  const known = keys.flatMap((key) => [key.path, key.path.split(".").at(-1) ?? ""]);
  const meant = nearest(path, known);
  screen.tell(
    `Error: ${quote(subject)} is neither a cluster file key nor a diagnostic code.\n\n` +
      `${meant === undefined ? "`quorate explain` lists all keys." : `Did you mean ${meant}?`}\n`,
  );
  return 1;
}

function show(text: string, screen: Screen): ExitCode {
  screen.print(text);
  return 0;
}

function keysBelow(found: readonly Key[], keys: readonly Key[]): readonly Key[] {
  return keys.filter(({ path }) => found.some((above) => path.startsWith(`${above.path}.`)));
}
