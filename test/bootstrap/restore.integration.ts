import { mkdir, mkdtemp, rename, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { ensureKubernetes } from "../../scripts/kubernetes/programs.ts";
import { python } from "../kit/python.ts";
import { EtcdCluster } from "./etcd-cluster.ts";

const patience = 600_000;

describe("C5: a seed on the disk of a real etcd member that was killed", () => {
  let etcd: EtcdCluster;
  let programs: string;
  let mount: string;
  let revision: number;

  const seed = (input: object) =>
    python(
      "restore.py",
      { mount, name: "b", host: etcd.hostOf("b"), ...input },
      { PATH: `${programs}:${process.env["PATH"]}`, QUORATE_ETCD_CERTIFICATES: etcd.directory },
    );
  const order = (attempt: number, firstAttempt: number, revision = 0) => ({
    order: { attempt, firstAttempt, source: { kind: "member", name: "b", revision } },
  });
  const get = async (key: string) => JSON.parse(await etcd.etcdctl("b", "get", key, "--write-out=json"));

  /** Kills the member, lets a seed work on its data, and starts it on what that has built. */
  async function restart(input: object): Promise<unknown> {
    await etcd.kill("b");
    await rename(join(etcd.directory, "b"), join(mount, "data"));
    const result = await seed(input);
    await rename(join(mount, "data"), join(etcd.directory, "b"));
    await etcd.restart("b");
    return result;
  }

  beforeAll(async () => {
    programs = await ensureKubernetes({ log: () => {} });
    mount = await mkdtemp(join(tmpdir(), "quorate-seed-"));
    etcd = await EtcdCluster.start(programs, ["a", "b"]);
    await etcd.etcdctl("b", "put", "/registry/masterleases/10.0.0.2", "old");
    await etcd.etcdctl("b", "put", "kept", "yes");
    ({ revision } = (await get("kept")).header);
    await etcd.add("learner", "learner", false);
    await etcd.raise("b", "NOSPACE");
    // This also writes the database to the disk, which etcd otherwise does a moment later.
    await etcd.etcdctl("b", "defrag");
    await etcd.kill("a");
  }, patience);
  afterAll(async () => {
    await etcd?.close();
    await rm(mount, { recursive: true, force: true });
  });

  test(
    "starts alone, without the old voters, learners, alarms and leases, and ends old watches",
    async () => {
      expect(await restart(order(1, 1, revision))).toEqual(["before-restore-1", "data"]);
      await expect(etcd.etcdctl("b", "put", "new", "yes")).rejects.toThrow(/space exceeded/);
      expect(await seed({})).toEqual(["b"]);
      await etcd.etcdctl("b", "put", "new", "yes");
      expect([(await get("kept")).count, (await get("/registry/masterleases/10.0.0.2")).count]).toEqual([1, undefined]);
      expect((await etcd.etcdctl("b", "member", "list")).trim().split("\n")).toHaveLength(1);
      await expect(etcd.etcdctl("b", "get", "kept", `--rev=${revision}`)).rejects.toThrow(/compacted/);
    },
    patience,
  );

  test(
    "R21: a second attempt starts from the data that the first has set aside, above the first's revisions",
    async () => {
      const seen = (await get("new")).header.revision;
      expect(await restart(order(2, 1, revision))).toEqual(["before-restore-1", "data"]);
      const { header, count } = await get("new");
      expect([count, header.revision > seen, (await get("kept")).count]).toEqual([undefined, true, 1]);
    },
    patience,
  );

  test(
    "a later recovery starts from the present data, not from what an earlier one has set aside",
    async () => {
      await seed({});
      await etcd.etcdctl("b", "put", "later", "yes");
      await etcd.etcdctl("b", "defrag");
      expect(await restart(order(3, 3))).toEqual(["before-restore-3", "data"]);
      expect((await get("later")).count).toBe(1);
    },
    patience,
  );

  test("R17: a member that had no name yet when it was listed is not among those that agree", async () => {
    // It answers at the address of b, as a learner does that is started and promoted between the list and the comparison.
    await etcd.etcdctl("b", "member", "add", "c", "--learner", `--peer-urls=https://${etcd.hostOf("b")}:2390`);
    expect(await seed({})).toEqual(["b"]);
  });

  test("halts if the data is older than the plan says, or is missing", async () => {
    expect(await seed(order(4, 3, 9e14))).toMatch(/^halt: the data has revision \d+, and the plan says/);
    await mkdir(join(mount, "data"));
    expect(await seed(order(5, 5))).toMatch(/^halt: the data to restore cannot be read/);
  });
});
