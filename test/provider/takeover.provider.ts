import { readFileSync } from "node:fs";
import { test } from "@jest/globals";
import { ensureCondaProvider, ensureDefaultProvider } from "../../scripts/ensure-default-provider.ts";
import { condaProvider } from "../../src/adapters/toolchain/user-toolchain.ts";
import { ensureGoogleProvider, GOOGLE_PROVIDER_VERSION } from "../kit/google-provider.ts";
import { patience, Workbench } from "../kit/run/workbench.ts";
import { expectApplied, expectEmptyPlan } from "./verified.ts";

const log = (line: string) => process.stderr.write(`${line}\n`);
const example = readFileSync("examples/whole-cluster.yaml", "utf8");

/** conda-forge has no 6.50.0, so its predecessor stands in if the registry cannot be reached. */
const lastSix = condaProvider(
  "6.49.2",
  "h520bb56_0",
  "e232b111427fac71cde971bfd1a5129fcd21166705978341a39fb3d403dc4bad",
);
const hasRegistry = (await ensureDefaultProvider(log))?.origin === "the registry";

const earlier = [
  [GOOGLE_PROVIDER_VERSION, async () => (await ensureGoogleProvider({ log })).environment],
  hasRegistry ? ["6.50.0", async () => ({})] : [lastSix.version, () => ensureCondaProvider(lastSix, log)],
] as const;

test.concurrent.each(earlier)(
  "D15: the default provider takes over a cluster of provider %s with an empty plan, and deletes it",
  async (version, environment) => {
    const bench = await Workbench.open({ provider: "default" });
    try {
      const named = example.replace("  terraform:\n", `$&    googleProviderVersion: ${version}\n`);
      await expectApplied(bench, await bench.write(named), await environment());
      const file = await bench.write(example);
      await expectEmptyPlan(bench, file);
      const { code, stderr } = await bench.quorate(["delete", file, "--yes"]);
      if (code !== 0) throw new Error(stderr);
    } finally {
      await bench.close();
    }
  },
  patience,
);
