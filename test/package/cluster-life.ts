import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "@jest/globals";
import type { Shell } from "./shell.ts";

/** Runs `local start`, `init`, `plan`, `apply`, `status` and `delete` of the README's cluster, with the `quorate` of a shell. */
export async function expectClusterLife(shell: Shell): Promise<void> {
  const quorate = (code: number, ...args: string[]) => shell.output(code, "quorate", ...args);
  // The local cloud starts first: otherwise `init` would ask Google for the region's zones.
  const exported = await quorate(0, "local", "start");
  try {
    for (const [, name = "", value] of exported.matchAll(/^export (\w+)=(.*)$/gm)) shell.env[name] = value;

    const place = ["--project", "acme-prod", "--region", "europe-west1", "--allowed-cidr", "203.0.113.0/24"];
    const nextSteps = await quorate(0, "init", "--name", "first", ...place, "--yes");
    expect(nextSteps).toContain("quorate plan clusters/first.yaml --new");
    expect(await quorate(2, "plan", "clusters/first.yaml", "--new")).toMatch(/^first: create/m);

    const file = "clusters/whole.yaml";
    copyFileSync("examples/whole-cluster.yaml", join(shell.folder, file));
    expect(await quorate(2, "plan", file)).toMatch(/^whole: create/m);
    await quorate(0, "apply", file, "--yes");
    expect(await quorate(0, "status", file)).toContain("3 of 3 replicas are healthy");
    expect(await quorate(0, "plan", file)).toMatch(/no changes/i);

    await quorate(0, "delete", file, "--yes");
    const { stdout } = await shell.run("quorate", "status", file, "--format", "json");
    expect(JSON.parse(stdout).clusters).toMatchObject([{ cluster: "whole", condition: "missing" }]);
  } finally {
    await quorate(0, "local", "stop");
  }
}
