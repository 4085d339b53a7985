import type { Plugin } from "esbuild";
import { release } from "../src/cluster/release.ts";

/** Bundles the version without the rest of package.json, so that other edits of that file leave dist/index.js current. */
export const inlineRelease: Plugin = {
  name: "inline-release",
  setup(build) {
    build.onLoad({ filter: /[\\/]src[\\/]cluster[\\/]release\.ts$/ }, () => ({
      contents: `export const release = ${JSON.stringify(release)};`,
      loader: "js",
    }));
  },
};
