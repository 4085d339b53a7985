import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { ensureKubernetes } from "../../scripts/kubernetes/programs.ts";
import { ask } from "../kit/python.ts";
import { EtcdCluster } from "./etcd-cluster.ts";

const names = ["prod-b", "prod-c", "prod-d"];
const quotaBytes = 16 * 2 ** 20;
const testMs = 300_000;
let etcd: EtcdCluster;

beforeAll(async () => {
  const programs = await ensureKubernetes({ log: (line) => process.stderr.write(`${line}\n`) });
  etcd = await EtcdCluster.start(programs, names, { quotaBytes });
}, 20 * 60_000);
afterAll(() => etcd?.close());

const as = async (name: string, task: object) => Object(await etcd.python(name, "upkeep.py", task));
const keys = (key: (index: number) => string) => Array.from({ length: 40 }, (_, index) => key(index));

test(
  "C6: NOSPACE from old revisions is disarmed only after every member is defragmented, and a leader hands over first",
  async () => {
    const leader = await etcd.leader();
    expect(await as(leader, { write: keys(() => "same") })).toMatchObject({ refused: true, quota: quotaBytes });
    // The round that an agent finds at its start is not for it.
    expect(await as(leader, { rounds: ["1", "1"] })).toMatchObject({ round: null, role: "leader" });
    for (const name of [...names.filter((each) => each !== leader), leader]) {
      expect((await as(leader, { disarm: true })).alarms).toBeGreaterThan(0);
      const done = await as(name, { rounds: ["", "1"] });
      expect(done).toMatchObject({ round: 1, running: false, error: null, role: "follower" });
      expect(done.bytes).toBeLessThan(quotaBytes / 4);
    }
    expect(await as(await etcd.leader(), { disarm: true })).toMatchObject({ alarms: 0 });
    expect(await as(leader, { write: ["same"] })).toMatchObject({ refused: false, alarms: 0 });
  },
  testMs,
);

test(
  "C6: NOSPACE from current data stays",
  async () => {
    let last = { alarms: 0, bytes: 0 };
    // A defragmentation frees the pages that were in flight, of which a busy machine has more. Each fill adds at least one key.
    for (let fill = 0; fill < 32 && last.alarms === 0; fill++) {
      expect(await as("prod-b", { write: keys((index) => `${fill}/${index}`) })).toMatchObject({ refused: true });
      for (const name of names) expect(await as(name, { rounds: ["1", "2"] })).toMatchObject({ round: 2, error: null });
      last = await as(await etcd.leader(), { disarm: true });
    }
    expect(last.alarms).toBeGreaterThan(0);
    expect(last.bytes).toBeGreaterThan(0.9 * quotaBytes);
  },
  testMs,
);

test("C6: a round that fails is reported with its reason", async () => {
  const program = `from quorate.etcd import upkeep
upkeep.say = lambda _: None
def answer():
    defragmentation = upkeep.Defragmentation()
    for wanted in ("", "1"):
        defragmentation.follow(None, wanted)
    return defragmentation.report`;
  expect(await ask(program, [[]])).toEqual([{ round: 1, running: false, error: "etcd does not run" }]);
});
