import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "@jest/globals";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { pinnedVersion } from "../../src/terraform/google-provider.ts";
import { patience, Workbench } from "../kit/run/workbench.ts";
import { expectApplied, expectEmptyPlan } from "./verified.ts";

const examples = readdirSync("examples", { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".yaml") && !file.includes("node_modules"))
  .sort();

test.concurrent.each(examples)(
  "D14: examples/%s is applied with the default provider, and the next verified plan is empty",
  async (example) => {
    const text = readFileSync(join("examples", example), "utf8");
    expect(parseClusterFile(text, example).spec?.terraform.googleProviderVersion).toBe(pinnedVersion);
    const bench = await Workbench.open({ provider: "default" });
    try {
      const file = await bench.write(text);
      await expectApplied(bench, file);
      await expectEmptyPlan(bench, file);
    } finally {
      await bench.close();
    }
  },
  patience,
);
