import { expect, test } from "@jest/globals";
import { either, type Prerequisite, requireAll } from "../../scripts/prerequisites.ts";

const present: Prerequisite = async () => undefined;
const missing =
  (text: string): Prerequisite =>
  async () =>
    text;
const silent = () => undefined;

test("everything that is missing is listed at once", async () => {
  await expect(requireAll([missing("Go."), present, missing("Git.")], silent)).rejects.toThrow(
    "This machine lacks:\n  - Go.\n  - Git.",
  );
  await expect(requireAll([present, present], silent)).resolves.toBeUndefined();
});

test("an alternative is enough, and both are named if both are missing", async () => {
  expect(await either(missing("The provider."), present)(silent)).toBeUndefined();
  expect(await either(present, missing("Go."))(silent)).toBeUndefined();
  expect(await either(missing("The provider."), missing("Go."))(silent)).toBe("The provider.\n    Or: Go.");
});
