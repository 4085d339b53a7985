/** In this order: a docstring, any other text in quotes, a comment, and the indentation of a line. */
const parts = /^( *)"""[\s\S]*?"""$|"""[\s\S]*?"""|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|( *#.*)|^( +)/gm;

/**
 * A module of Python without what is only for its readers, because a value of metadata has room for 256 KiB. It stays readable in
 * a plan, and each line keeps its number, for tracebacks.
 */
export function compactPython(source: string): string {
  return source.replace(parts, (text, beforeDocstring?: string, comment?: string, indentation?: string) => {
    // It may be all that a class has.
    if (beforeDocstring !== undefined) return `${tabs(beforeDocstring)}""${text.replace(/[^\n]/g, "")}`;
    if (comment !== undefined) return "";
    return indentation === undefined ? text : tabs(indentation);
  });
}

function tabs(spaces: string): string {
  return spaces.replaceAll("    ", "\t");
}
