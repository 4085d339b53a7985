import { InvalidArgumentError, Option } from "commander";

/** The option of every command that also writes a page for browsers. */
export function pageOption(what: string): Option {
  return new Option("--html <file>", `also write ${what} as an HTML page to this file`).argParser(pageName);
}

/** Without this, `--html` before the name of a cluster file would write over it. */
function pageName(text: string): string {
  if (!/\.html?$/i.test(text)) throw new InvalidArgumentError("The name of the file must end in .html.");
  return text;
}
