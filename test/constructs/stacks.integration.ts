import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "@jest/globals";
import { clusterFile, specOf } from "../../src/adapters/cluster-files.ts";
import { logicalId, resourceType } from "../../src/topology/names.ts";

test.each([
  { flags: [], creates: true },
  { flags: ["--existing"], creates: false },
])("D8: the app that `cdktf synth` runs writes a stack for each example, with $flags", async ({ flags, creates }) => {
  const out = await mkdtemp(join(tmpdir(), "quorate-stacks-"));
  try {
    const env = { ...process.env, CDKTF_OUTDIR: out };
    await promisify(execFile)(process.execPath, ["stacks/main.ts", "examples", ...flags], { env });
    const examples = (await readdir("examples")).filter((file) => file.endsWith(".yaml"));
    const names = examples.map((file) => {
      const path = join("examples", file);
      return specOf(clusterFile(path, readFileSync(path, "utf8"))).name;
    });
    expect((await readdir(join(out, "stacks"))).sort()).toEqual(names.sort());
    for (const name of names) {
      const { resource } = JSON.parse(readFileSync(join(out, "stacks", name, "cdk.tf.json"), "utf8"));
      const writer = resource[resourceType.secretIamMember]?.[logicalId.secretWriter("ca")];
      expect([name, writer !== undefined]).toEqual([name, creates]);
    }
  } finally {
    await rm(out, { recursive: true, force: true });
  }
});
