import { expect, test } from "@jest/globals";
import { ask } from "../kit/python.ts";

const now = 1_800_000_000;

async function restored(revision: number, at: number): Promise<number> {
  const bumps = await ask("from quorate.restore.data import bump as answer", [[revision, at]]);
  return revision + Number(Object(bumps)[0]);
}

test("R17: revisions rise through a restore, a recovery and the first restore again, minutes apart", async () => {
  const first = await restored(800, now);
  const recovered = await restored(first + 500, now + 120);
  expect(recovered).toBeGreaterThan(first + 1_000_000);
  expect(await restored(800, now + 240)).toBeGreaterThan(recovered + 1_000_000);
});

test("R17: they also rise if the clock is behind the data", async () => {
  const first = await restored(800, now);
  expect(await restored(first, now - 60)).toBeGreaterThan(first + 1_000_000);
});
