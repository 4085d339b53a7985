import { basename } from "node:path";
import { type BuildOptions, build, transform } from "esbuild";
import { chunkMark } from "../src/cli/launch/compiled-script.ts";

/**
 * Bundles a program into chunks that `runCompiled` compiles one by one, so that a command does not pay for the code of the others.
 * Returns the text of the one file that holds them all.
 */
export async function bundleChunks(entry: string, options: BuildOptions): Promise<string> {
  // esbuild splits only ES modules, and V8 keeps compiled code on demand only for scripts.
  const { outputFiles } = await build({
    ...options,
    entryPoints: { main: entry },
    chunkNames: "[hash]",
    splitting: true,
    write: false,
    define: { "import.meta.dirname": "__dirname" },
  });
  const chunks = outputFiles.map(async ({ path, text }) => {
    const { code } = await transform(text, {
      format: "cjs",
      minify: true,
      target: "node20",
      supported: { "dynamic-import": false },
    });
    return `${chunkMark}./${basename(path)}\n(function (module, require, __dirname) {${code}});\n`;
  });
  // esbuild leaves other characters in regular expressions, and a single one makes V8 hold the whole source in two bytes each.
  const escaped = (letter: string) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return (await Promise.all(chunks)).join("").replace(/[\u0080-\uffff]/g, escaped);
}
