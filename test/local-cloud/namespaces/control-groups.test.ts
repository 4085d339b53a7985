import { mkdir, mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "@jest/globals";
import { removeControlGroups } from "../../../src/local-cloud/namespaces/control-groups.ts";

let root: string;

beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), "quorate-groups-"));
  for (const group of ["a-1/pods/web", "a-12", "b-1/pods"]) await mkdir(join(root, "cpu", group), { recursive: true });
});
afterEach(() => rm(root, { recursive: true }));

test.each([
  ["one instance", ["a-1"], ["a-12", "b-1", "b-1/pods"]],
  ["one cloud", ["a-*"], ["b-1", "b-1/pods"]],
  ["several, all at once", ["a-*", "a-1", "b-*"], []],
])("the control groups of %s go, and no others", async (_, names, left) => {
  await Promise.all(names.map((name) => removeControlGroups(name, root)));
  expect((await readdir(join(root, "cpu"), { recursive: true })).sort()).toEqual(left);
});
