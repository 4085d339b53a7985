import { expect } from "@jest/globals";
import type { Workbench } from "./workbench.ts";

/** Kills a run after each call that matches, until one ends by itself. Returns these calls. */
export async function killAfterEach(
  bench: Workbench,
  args: readonly string[],
  pattern: RegExp,
  most = 20,
): Promise<string[]> {
  const calls: string[] = [];
  while (calls.length < most) {
    const held = bench.barrier.hold("after", ({ method, path }) => pattern.test(`${method} ${path}`));
    const run = bench.start(args);
    const call = await run.until("a call is held", () => held.call).catch(() => undefined);
    if (call !== undefined) await run.kill();
    held.cut();
    if (call === undefined) {
      expect(await run.ended).toMatchObject({ code: 0 });
      break;
    }
    calls.push(/life-[^?]+/.exec(call.path)?.[0] ?? call.path);
  }
  return calls;
}
