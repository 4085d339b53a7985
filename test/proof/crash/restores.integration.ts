import { afterAll, expect, test } from "@jest/globals";
import { changesSomething } from "../../../src/local-cloud/dispatch.ts";
import type { PassingCall } from "../../kit/run/barrier.ts";
import { patience, Workbench } from "../../kit/run/workbench.ts";
import { changes, wantedFor } from "./change.ts";
import { judgeEnd } from "./judge-end.ts";
import { nextCommand } from "./next-command.ts";
import { hasty, StartStates } from "./start-states.ts";

const states = new StartStates();
afterAll(() => states.close());

/** Every run writes its lock and the state, so a kill at these would never let one get further. */
const isWrite = ({ method, path }: PassingCall) =>
  changesSomething({ method, path: path.replace(/\?.*/, "") }) && !path.includes("/b/acme-quorate/");
/** Names a write in a way that its repetition shares. */
const nameOf = ({ method, path, body }: PassingCall) =>
  `${method} ${path} ${body}`.replace(/requestId=[\w-]+|"(etag|\w*[fF]ingerprint)": ?"[^"]*"/g, "");

test.each(changes.filter(({ command }) => command === "restore" || command === "recover"))(
  "R11, R21: $name comes to the same end, although a run is killed after each write to the cloud",
  async (change) => {
    const start = await states.get(change.from);
    const bench = await Workbench.open({ from: start.folder, driver: hasty });
    try {
      await bench.write(wantedFor(change.to));
      const killedAt = new Set<string>();
      while (killedAt.size < 200) {
        const held = bench.barrier.hold("after", (call) => isWrite(call) && !killedAt.has(nameOf(call)));
        const run = bench.start(nextCommand(change, bench.journal(start.mark)));
        const call = await run.until("a write", () => held.call).catch(() => undefined);
        if (call !== undefined) await run.kill();
        held.cut();
        if (call === undefined) {
          process.stderr.write(`${change.name}: killed ${killedAt.size} times\n`);
          expect(await judgeEnd(bench, change, start, await run.ended)).toEqual([]);
          break;
        }
        killedAt.add(nameOf(call));
      }
      expect(killedAt.size).toBeGreaterThan(10);
      expect(killedAt.size).toBeLessThan(200);
    } finally {
      await bench.close();
    }
  },
  patience,
);
