import { expect, test } from "@jest/globals";
import { commandLine } from "../../kit/run/command-line.ts";

const file = "examples/whole-cluster.yaml";

test.each(["text", "markdown"])("--new shows the creation of a cluster as %s", async (format) => {
  const { printed, codes } = await commandLine("plan", file, "--new", "--format", format);
  expect(printed).toMatch(/whole.*create/i);
  expect(printed).toContain("from the files only");
  expect(codes).toEqual([2]);
});

test("--new plans every valid file, and reports the others", async () => {
  const files = [file, "examples/demo/one-replica.yaml", "missing.yaml"];
  const { printed, codes } = await commandLine("plan", ...files, "--new", "--format", "json");
  const { plans, diagnostics } = JSON.parse(printed);
  expect(plans).toMatchObject([
    { cluster: "whole", basis: "spec" },
    { cluster: "demo", basis: "spec" },
  ]);
  expect(diagnostics).toMatchObject([{ code: "Q060" }]);
  expect(codes).toEqual([1]);
});

test.each([["--verify"], ["--from", file], ["--from-git", "main"]])("--new is refused with %s", async (...other) => {
  await expect(commandLine("plan", file, "--new", ...other)).rejects.toThrow(/'--new' cannot be used with/);
});
