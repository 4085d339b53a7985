import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { patience } from "../kit/run/workbench.ts";
import { expectClusterLife } from "./cluster-life.ts";
import { Release } from "./release.ts";
import type { Shell } from "./shell.ts";

const release = new Release();
const sources = { archive: "", "Git URL": "" };
const cluster = resolve("examples/whole-cluster.yaml");

beforeAll(() => {
  release.build();
  sources.archive = release.pack();
  sources["Git URL"] = release.commit();
});
afterAll(() => release.remove());

test("the committed bundles are what the sources give: run `npm run build`", () => {
  const fresh = join(release.sources, "dist");
  const files = readdirSync(fresh, { recursive: true, encoding: "utf8" }).filter((file) => file.includes("."));
  const differs = (file: string) => !readFileSync(join(fresh, file)).equals(readFileSync(join("dist", file)));
  expect(files.filter(differs)).toEqual([]);
});

describe.each(["archive", "Git URL"] as const)("installed from the %s", (source) => {
  test.each([
    [20, "local"],
    [20, "global"],
    [24, "local"],
    [24, "global"],
  ] as const)("on Node.js %i, %s, the program plans and the constructs are there", async (major, scope) => {
    const shell = await release.install(sources[source], major, scope);
    expect(await shell.output(2, "quorate", "plan", cluster, "--new")).toMatch(/^whole: create/m);
    const modules = scope === "local" ? join(shell.folder, "node_modules") : join(shell.bin, "../lib/node_modules");
    expect(readdirSync(join(modules, "quorate/dist/constructs")).sort()).toEqual(
      readdirSync(join(release.sources, "dist/constructs")).sort(),
    );
  });
});

describe("installed from a Git URL on Node.js 20", () => {
  let shell: Shell;
  beforeAll(async () => {
    shell = await release.install(sources["Git URL"], 20, "global");
  });

  test.each([
    ["rehearse", "missing.yaml"],
    ["local", "start", "--driver", "namespaces"],
    ["local", "start", "--driver", "machines"],
  ])("%s needs a checkout: its help says so, and it refuses before it touches anything (%#)", async (...args) => {
    expect(await shell.output(0, "quorate", ...args, "--help")).toMatch(/a\s+checkout/);
    const { code, stderr } = await shell.run("quorate", ...args);
    expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringMatching(/need a checkout[\s\S]*npm\s+ci/) });
    expect(readdirSync(shell.folder)).toEqual([]);
  });

  test.each([
    [0, ["validate", cluster], /valid/],
    [0, ["explain", "Q047"], /What to do/],
    [0, ["explain", "spec.endpoint.port"], /port/],
    [0, ["synth", cluster], /cdk\.tf\.json/],
    [0, ["add", cluster, "b", "c", "--dry-run"], /europe-west1-c/],
    [0, ["remove", cluster, "c", "d", "--dry-run"], /europe-west1-d/],
    [0, ["completion", "bash"], /complete /],
    [2, ["plan", cluster, "--new", "--format", "markdown", "--html", "plan.html"], /Basis/],
  ])("a command that needs no cloud works (%#)", async (code, args, expected) => {
    expect(await shell.output(code, "quorate", ...args)).toMatch(expected);
  });

  test("without credentials, plan names --new", async () => {
    // Credentials that cannot be read end the search for others, so nothing leaves this machine.
    shell.env["GOOGLE_APPLICATION_CREDENTIALS"] = "missing.json";
    const { code, stderr } = await shell.run("quorate", "plan", cluster);
    delete shell.env["GOOGLE_APPLICATION_CREDENTIALS"];
    expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringMatching(/No Google credentials[\s\S]*--new/) });
  });

  test(
    "it creates and deletes the README's cluster, without Terraform on the PATH",
    () => expectClusterLife(shell),
    patience,
  );
});
