import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { patience } from "../kit/run/workbench.ts";
import { expectClusterLife } from "./cluster-life.ts";
import { Release } from "./release.ts";
import type { Shell } from "./shell.ts";

const release = new Release();
let shell: Shell;

beforeAll(async () => {
  release.build();
  shell = await release.install(release.pack(), 20, "local");
});
afterAll(() => release.remove());

test(
  "the package, on Node.js 20 and without Terraform on the PATH, creates and deletes the README's cluster",
  async () => {
    expect(await shell.output(0, "node", "--version")).toMatch(/^v20\./);
    await expectClusterLife(shell);
  },
  patience,
);
