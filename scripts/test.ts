/**
 * `npm test`: every check of the repository, in an order that tells about cheap mistakes first. The last line is
 * `N passed, N failed`, with `, N skipped` when there are any; exit code 1 if anything failed.
 */
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdtemp, readdir, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findTerraform } from "../src/terraform/binary.ts";
import { ensureGoogleProvider } from "./ensure-google-provider.ts";
import { ensureHelm } from "./kubernetes/programs.ts";
import { processorShare } from "./test/processor-share.ts";
import { jestTally, sum, type Tally, tallyPhrase } from "./test/tally.ts";

const root = join(import.meta.dirname, "..");
const bin = (name: string) => join(root, "node_modules", ".bin", name);
const realOnes = "test/control-plane/";
const largestBundle = 4 * 1024 * 1024;
const pass: Tally = { passed: 1, failed: 0, skipped: 0 };
const fail: Tally = { passed: 0, failed: 1, skipped: 0 };

/** What later checks get in their environment. */
const environment: Record<string, string> = {};
const reports = await mkdtemp(join(tmpdir(), "quorate-test-"));

const checks: readonly [name: string, check: () => Promise<Tally>][] = [
  ["Rules for imports are current", () => command(process.execPath, "scripts/write-layers.ts", "--check")],
  ["JSON Schemas are current", () => command(process.execPath, "scripts/write-schemas.ts", "--check")],
  ["Pages of keys and commands are current", () => command(process.execPath, "scripts/write-pages.ts", "--check")],
  ["Biome: format, lint, layers", () => command(bin("biome"), "check", ".")],
  ["TypeScript", () => command(bin("tsc"))],
  ["Types of the Python on instances", () => command(bin("pyright"))],
  ["Links and spelling in Markdown", () => command("npm", "run", "--silent", "prose")],
  ["Workflows: zizmor", workflows],
  ["Terraform and its google provider", toolchain],
  ["Programs of real control planes", controlPlanes],
  ["Helm", () => ensureHelm({ log: console.log }).then(() => pass)],
  ["Unit tests", () => jest("unit")],
  ["Unit tests of thousands of cases", () => jest("thorough")],
  ["Bundle", bundle],
  ["Integration tests", integration],
];

const tallies: [name: string, tally: Tally, seconds: number][] = [];
try {
  for (const [name, check] of checks) {
    console.log(`\n── ${name}`);
    const start = performance.now();
    const tally = await check().catch(report);
    tallies.push([name, tally, Math.round((performance.now() - start) / 1000)]);
  }
} finally {
  await rm(reports, { recursive: true, force: true });
}

console.log("\n── Summary");
for (const [name, tally, seconds] of tallies)
  console.log(`${tally.failed > 0 ? "✗" : "✓"} ${name} (${seconds} s): ${tallyPhrase(tally)}`);
const total = sum(tallies.map(([, tally]) => tally));
console.log(`\n${tallyPhrase(total)}`);
process.exitCode = total.failed > 0 ? 1 : 0;

function report(error: unknown): Tally {
  const remedy = error instanceof Error && "remedy" in error ? `\n${error.remedy}` : "";
  console.error(`${error instanceof Error ? error.message : String(error)}${remedy}`);
  return fail;
}

async function command(program: string, ...args: string[]): Promise<Tally> {
  return (await run(program, args)) === 0 ? pass : fail;
}

/** Skipped where there is no Python, but never in CI. */
async function workflows(): Promise<Tally> {
  const code = await run(process.execPath, ["scripts/audit-workflows.ts"]);
  if (code === 3 && !process.env["CI"]) return { passed: 0, failed: 0, skipped: 1 };
  return code === 0 ? pass : fail;
}

/** Runs a program in the repository's root, without standard input, to its exit code. */
async function run(program: string, args: readonly string[]): Promise<number> {
  const child = spawn(program, args, {
    cwd: root,
    env: { ...process.env, ...environment },
    stdio: ["ignore", "inherit", "inherit"],
  });
  return new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("close", (code) => resolve(code ?? 1));
  });
}

async function toolchain(): Promise<Tally> {
  const { path, product, version } = await findTerraform();
  console.log(`${product} ${version} (${path})`);
  const provider = await ensureGoogleProvider({ log: (line) => console.log(line) });
  console.log(`built below ${provider.directory}`);
  return pass;
}

/** Before any test: a test has no patience for a build of Kubernetes. Only root can make the namespaces that it runs in. */
async function controlPlanes(): Promise<Tally> {
  if (process.getuid?.() !== 0) return { passed: 0, failed: 0, skipped: 1 };
  return command(process.execPath, "scripts/ensure-lab.ts", "machines");
}

/**
 * Real control planes wait most of their time, but etcd elects another leader where it has to wait for a processor. So the other
 * tests run beside them only if they can be held to one share.
 */
async function integration(): Promise<Tally> {
  const share = await processorShare();
  const real = () => jest("integration", ["--maxWorkers=1", realOnes]);
  // Most of their time they wait for the google provider, which waits for GCE.
  const others = () => jest("integration", ["--maxWorkers=7", `--testPathIgnorePatterns=${realOnes}`], share?.launcher);
  if (share === undefined) return sum([await others(), await real()]);
  return sum(await Promise.all([others(), real()]).finally(() => share.remove().catch(console.error)));
}

async function jest(project: string, options: string[] = [], launcher: readonly string[] = []): Promise<Tally> {
  const outputFile = join(reports, `${randomUUID()}.json`);
  const [program = "", ...args] = [...launcher, process.execPath, "scripts/jest.ts", project, ...options];
  return jestTally(outputFile, await run(program, [...args, "--json", "--outputFile", outputFile]));
}

/** Not into dist: the integration tests look whether what is committed there is current. */
async function bundle(): Promise<Tally> {
  const dist = join(reports, "dist");
  if ((await run(process.execPath, ["scripts/build.ts", "--out", dist])) !== 0) return fail;
  const parts = await readdir(join(dist, "cli"));
  const files = ["cli.js", ...parts.map((part) => join("cli", part))];
  const sizes = await Promise.all(files.map(async (file) => (await stat(join(dist, file))).size));
  environment["QUORATE_TESTED_PROGRAM"] = join(dist, "cli.js");
  const size = sizes.reduce((total, each) => total + each, 0);
  const megabytes = (bytes: number) => `${(bytes / 1024 / 1024).toFixed(1)} MB`;
  console.log(`the command line has ${megabytes(size)}; ${megabytes(largestBundle)} is the most that is allowed`);
  return size <= largestBundle ? pass : fail;
}
