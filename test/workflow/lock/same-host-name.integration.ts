import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "@jest/globals";
import { type LocalCloud, startLocalCloud } from "../../../src/local-cloud/local-cloud.ts";
import { canMakeNamespaces } from "../../kit/local-cloud/namespace-cloud.ts";
import { Run } from "../../kit/run/run.ts";

const program = join(import.meta.dirname, "holder-program.ts");
const patience = 300_000;
/** A machine of its own, as far as host names and process numbers go. */
const machine = ["--pid", "--fork", "--kill-child", "--mount-proc", "--uts", "sh", "-c"];

let cloud: LocalCloud;
const runs: Run[] = [];

beforeEach(async () => {
  cloud = await startLocalCloud();
});
afterEach(async () => {
  for (const run of runs.splice(0)) await run.kill().catch(() => undefined);
  await cloud.stop();
});

function start(command: string, args: readonly string[]): Run {
  const env = { PATH: [dirname(process.execPath), process.env["PATH"]].join(":"), ...cloud.environment() };
  const run = new Run(command, args, { cwd: import.meta.dirname, env, timeoutMs: patience });
  runs.push(run);
  return run;
}
const onMachine = (name: string) =>
  start("unshare", [...machine, `hostname ${name} && exec "$0" "$1"`, process.execPath, program]);

interface Told {
  readonly event: string;
  readonly host: string;
  readonly pid: number;
}
const toldBy = (run: Run) =>
  run.output.split("\n").flatMap((line): Told[] => (line[0] === "{" ? [JSON.parse(line)] : []));
const told = (run: Run, event: string) => run.until(event, () => toldBy(run).find((each) => each.event === event));

// Without root there are no namespaces to make.
(canMakeNamespaces ? describe : describe.skip)(
  "two machines with one host name, on which processes have the same numbers",
  () => {
    test(
      "a run keeps both locks while it lives, though the other machine has no process of its number",
      async () => {
        const first = onMachine("runnervm");
        const { host, pid } = await told(first, "has both locks");
        const second = onMachine("runnervm");
        const { code } = await second.ended;
        expect(code).toBe(1);
        expect(toldBy(second)).toEqual([{ event: "ended", host, pid, code: "apply-lock-held" }]);
        const renewals = () => toldBy(first).filter(({ event }) => event === "renewed").length;
        const before = renewals();
        await first.until("it renews its lock again", () => (renewals() > before + 1 ? true : undefined));
      },
      patience,
    );

    test(
      "a dead run's locks are not taken at once where nothing proves that it is dead",
      async () => {
        const first = onMachine("runnervm");
        await told(first, "has both locks");
        await first.kill();
        expect(await onMachine("runnervm").ended).toMatchObject({
          code: 1,
          stdout: expect.stringContaining("lock-held"),
        });
      },
      patience,
    );
  },
);

(process.platform === "linux" ? test : test.skip)(
  "on one machine a dead run's locks are both taken over at once",
  async () => {
    const first = start(process.execPath, [program]);
    await told(first, "has both locks");
    await first.kill();
    const second = start(process.execPath, [program]);
    expect(await told(second, "has both locks")).toMatchObject({ tookOver: true });
  },
  patience,
);
