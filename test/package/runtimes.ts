import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { buildOnce } from "../../scripts/go/build-once.ts";

/** The paths of a Node.js and of an npm's entry script. */
export interface Runtime {
  readonly node: string;
  readonly npm: string;
}

const platform = `${process.platform}-${process.arch}`;
/** None of these has a dependency to resolve, so the exact versions pin everything. */
const packages = [
  `node-20@npm:${platform === "darwin-arm64" ? "node-bin" : "node"}-${platform}@20.11.1`,
  "npm-10@npm:npm@10.9.11",
  "npm-11@npm:npm@11.19.1",
];

/**
 * Returns the oldest supported Node.js with npm 10, or the tests' own Node.js 24 with npm 11. Installs them into the user's cache
 * once: as development dependencies, they would compete for `node` and `npm` in node_modules/.bin.
 */
export async function runtime(major: 20 | 24): Promise<Runtime> {
  const folder = await buildOnce({
    what: "Node.js 20 and npm",
    kind: "node",
    inputs: packages,
    log: console.log,
    build: async (draft) => {
      const options = ["--prefix", draft, "--no-save", "--no-bin-links", "--ignore-scripts", "--no-audit"];
      await promisify(execFile)("npm", ["install", ...options, ...packages]);
    },
  });
  const modules = join(folder, "node_modules");
  return major === 20
    ? { node: join(modules, "node-20/bin/node"), npm: join(modules, "npm-10/bin/npm-cli.js") }
    : { node: process.execPath, npm: join(modules, "npm-11/bin/npm-cli.js") };
}
