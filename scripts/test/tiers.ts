import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { ensureConformance } from "../conformance/images.ts";
import { ensureGoogleProvider } from "../ensure-google-provider.ts";
import { ensureCoreDns, ensureHelm, ensureKubernetes } from "../kubernetes/programs.ts";
import { ensurePackages } from "../lab/packages.ts";
import { defaultProvider, git, go, type Prerequisite, python, root, terraform } from "../prerequisites.ts";
import { installOnce, MissingProgramError } from "../python/install-once.ts";
import { type Check, fail, pass, type Runner, skip } from "./runner.ts";
import type { Tally } from "./tally.ts";

/** A group of tests with a name of its own. */
export interface Tier {
  readonly needs: readonly Prerequisite[];
  /** Builds that take longer than a test may wait. Tiers that run together share them. */
  readonly setUp?: readonly Check[];
  readonly checks: readonly Check[];
  /** A check that mostly waits, and so runs beside the others. */
  readonly beside?: Check;
}

const node = process.execPath;
const bin = (name: string): string => join(import.meta.dirname, "..", "..", "node_modules", ".bin", name);
const log = console.log;
const isRoot = process.getuid?.() === 0;
const largestBundle = 4 * 1024 * 1024;

/** The files of Jest's project `integration` that belong to the fast tier, and those of the real control plane. */
const shipped = ["test/package/life", "test/action/bundle", "test/cli/bundled"];
const controlPlane = "test/control-plane/";
/** The real upgrades of the project `faults` take three hours. They have a tier of their own, to stay within a job's time limit. */
const upgrades = `${controlPlane}upgrade/`;
/** The longest files of the project `integration`. They have a tier of their own, so that `.ci/run` stays within half an hour. */
const scenarios = [
  "test/compatibility/stored-clusters[.]",
  "test/constructs/plain-terraform[.]",
  "test/github/(apply|asked|drift|hostile-state|own-app)[.]",
  "test/proof/(crash|faults)/",
  "test/workflow/(?!stopped[.]|lock/|provider-version[.])",
];
/** Tests with Terraform mostly wait for the provider and for gates, so many run at once. */
const manyWorkers = "--maxWorkers=7";

const bundle: Check = ["Bundle", buildBundle];
const leanProvider: Check = ["The lean google provider", () => ensureGoogleProvider({ log }).then(() => pass)];
const helm: Check = ["Helm", () => ensureHelm({ log }).then(() => pass)];
const coreDns: Check = ["CoreDNS", async () => (isRoot ? ensureCoreDns({ log }).then(() => pass) : skip)];
const shellcheck: Check = [
  "ShellCheck",
  async () => (isRoot ? ensurePackages(log, { "/usr/bin/shellcheck": "shellcheck" }).then(() => pass) : skip),
];
const lab: Check = [
  "Kubernetes, etcd and the lab",
  (run) => (isRoot ? run.command(node, "scripts/ensure-lab.ts") : ensureKubernetes({ log }).then(() => pass)),
];
const image: Check = ["The machine image", (run) => run.command(node, "scripts/ensure-lab.ts", "machines")];
const nextReleases: Check = [
  "The machine image with the next releases",
  (run) => run.command(node, "scripts/ensure-lab.ts", "machines", "upgrades"),
];
const conformance: Check = ["Kubernetes' tests and their images", () => ensureConformance({ log }).then(() => pass)];

const withLab = [terraform, go, python, root];

/** The tiers, the quick ones first. */
export const tiers: Readonly<Record<string, Tier>> = {
  fast: {
    needs: [terraform, defaultProvider, git],
    setUp: [bundle],
    beside: ["The bundles and the installed package", (run) => run.jest("integration", ...shipped, "--maxWorkers=2")],
    checks: [
      ["Rules for imports are current", (run) => run.command(node, "scripts/write-layers.ts", "--check")],
      ["JSON Schemas are current", (run) => run.command(node, "scripts/write-schemas.ts", "--check")],
      ["Pages of keys and commands are current", (run) => run.command(node, "scripts/write-pages.ts", "--check")],
      ["Biome: format, lint, layers", (run) => run.command(bin("biome"), "check", ".")],
      ["TypeScript", (run) => run.command(bin("tsc"))],
      ["Pyright", (run) => run.command(bin("pyright"))],
      ["Ruff", ruff],
      ["Knip: unused code", (run) => run.command(bin("knip"))],
      ["Links and spelling in Markdown", (run) => run.command("npm", "run", "--silent", "prose")],
      ["Workflows: zizmor", zizmor],
      ["Unit tests", (run) => run.jest("unit")],
      ["Property tests", (run) => run.jest("thorough")],
    ],
  },
  integration: {
    needs: [terraform, defaultProvider, git, go, python],
    setUp: [bundle, leanProvider, lab, helm, coreDns, shellcheck],
    checks: [
      [
        "Integration tests",
        (run) =>
          run.jest("integration", "--testPathIgnorePatterns", controlPlane, ...shipped, ...scenarios, manyWorkers),
      ],
    ],
  },
  "control-plane": {
    needs: [terraform, go, python],
    setUp: [bundle, leanProvider, lab],
    checks: [["A real control plane", (run) => run.jest("integration", controlPlane, "--maxWorkers=1")]],
  },
  scenarios: {
    needs: [terraform, git, go, python],
    setUp: [bundle, leanProvider],
    checks: [["Long scenarios", (run) => run.jest("integration", ...scenarios, manyWorkers)]],
  },
  provider: {
    needs: [terraform, defaultProvider, go],
    setUp: [bundle, leanProvider],
    checks: [["Every example with the default provider", (run) => run.jest("provider")]],
  },
  machines: {
    needs: withLab,
    setUp: [bundle, leanProvider, image],
    checks: [["Real machines", (run) => run.jest("machines", "--maxWorkers=1")]],
  },
  faults: {
    needs: withLab,
    setUp: [bundle, leanProvider, image],
    checks: [["Faults", (run) => run.jest("faults", "--testPathIgnorePatterns", upgrades, "--maxWorkers=1")]],
  },
  upgrades: {
    needs: withLab,
    setUp: [bundle, leanProvider, nextReleases],
    checks: [["Upgrades", (run) => run.jest("faults", upgrades)]],
  },
  conformance: {
    needs: withLab,
    setUp: [bundle, leanProvider, image, conformance],
    checks: [["Kubernetes' conformance tests", (run) => run.jest("conformance")]],
  },
  claims: {
    needs: [...withLab, git],
    setUp: [leanProvider, lab],
    checks: [["Security claims", (run) => run.command(node, "scripts/claims.ts")]],
  },
  mutation: { needs: [], checks: [["Mutation testing", (run) => run.command(bin("stryker"), "run")]] },
  exhaustive: {
    needs: [terraform, go],
    setUp: [bundle, leanProvider],
    checks: [["Every change, crash and fault", (run) => run.jest("exhaustive")]],
  },
};

/** Builds the command line for later tests. Not into dist: a test checks that what is committed there is current. */
async function buildBundle(run: Runner): Promise<Tally> {
  const dist = join(run.options.folder, "dist");
  if ((await run.exitCode([node, "scripts/build.ts", "--out", dist])) !== 0) return fail;
  run.options.environment["QUORATE_TESTED_PROGRAM"] = join(dist, "cli.js");
  const files = ["cli.js", ...(await readdir(join(dist, "cli"))).map((part) => join("cli", part))];
  const sizes = await Promise.all(files.map(async (file) => (await stat(join(dist, file))).size));
  const size = sizes.reduce((total, each) => total + each, 0);
  const megabytes = (bytes: number): string => `${(bytes / 1024 / 1024).toFixed(1)} MB`;
  log(`the command line has ${megabytes(size)}; the limit is ${megabytes(largestBundle)}`);
  return size <= largestBundle ? pass : fail;
}

/** Skipped without Python, but never in CI. */
async function ruff(run: Runner): Promise<Tally> {
  const home = await installOnce("ruff", log).catch((error: unknown) => {
    if (!(error instanceof MissingProgramError) || process.env["CI"]) throw error;
    log(`${error.message} ${error.remedy}`);
    return undefined;
  });
  if (home === undefined) return skip;
  const program = join(home, "bin", "ruff");
  const lint = await run.exitCode([program, "check", "--no-cache", "--quiet"]);
  const format = await run.exitCode([program, "format", "--check", "--no-cache", "--quiet"]);
  return lint === 0 && format === 0 ? pass : fail;
}

/** Skipped without Python, but never in CI. */
async function zizmor(run: Runner): Promise<Tally> {
  const code = await run.exitCode([node, "scripts/audit-workflows.ts"]);
  if (code === 3 && !process.env["CI"]) return skip;
  return code === 0 ? pass : fail;
}
