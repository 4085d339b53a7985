import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "esbuild";

const hclFunctions = /^exports\.\w+ToHclTerraform = \w+;$|^function \w+ToHclTerraform\(.*?^}$/gms;
const members = /^ {4}(?:[gs]et (\w+)|((?:put|reset)[A-Z]\w*|synthesizeHclAttributes))\(\w*\) {$.*?^ {4}}\n/gms;
/** The accessors that cdktf and the bindings use themselves. */
const internal = ["internalValue", "alias"];

/**
 * Leaves out of the provider's bindings the code that writes HCL, and each accessor whose name occurs nowhere in src/constructs.
 * That is most of their code, and every plan would have to load it.
 */
export const trimBindings: Plugin = {
  name: "trim-bindings",
  setup(build) {
    const sources = globSync(join(import.meta.dirname, "../src/constructs/**/*.ts"));
    const used = new Set([...internal, ...sources.flatMap((file) => readFileSync(file, "utf8").match(/\w+/g) ?? [])]);
    build.onLoad({ filter: /[\\/]provider-google[\\/]lib[\\/][\w-]+[\\/]index\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8")
        .replace(hclFunctions, "")
        .replace(members, (member, accessor, method) => (used.has(accessor ?? method) ? member : "")),
    }));
  },
};
