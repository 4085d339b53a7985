import { describe, expect, test } from "@jest/globals";
import type { ChangeRequest, Evidence } from "../../../src/plan/request.ts";
import type { ChangePlan } from "../../../src/plan/step.ts";
import { allInstances, changedAll, instancesOf } from "../../../src/topology/fleet.ts";
import { onlyKeysOf } from "../../../src/topology/restore/remains.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { observeState } from "../../../src/workflow/observe-state.ts";
import { backupEvidence as backup } from "../../kit/cluster/backup-evidence.ts";
import type { Wanted } from "../../kit/cluster/cluster-text.ts";
import { byAddress, tear } from "../../kit/cluster/tear.ts";
import { cluster, reports, shapeOf } from "./restore-fixture.ts";
import { brokenRestoreRules } from "./restore-rules.ts";

const { source } = backup;

const story = ({ steps }: ChangePlan) => steps.map(({ kind, subject }) => `${kind} ${subject}`);
const said = ({ diagnostics }: ChangePlan) =>
  diagnostics.map((each) => `${each.code} ${each.message}. ${each.remedy}`).join("\n");
const chosen = ({ steps }: ChangePlan) => steps[0]?.after?.restore?.source;

const shapes: Readonly<Record<string, Wanted>> = {
  "one replica": { zones: "b" },
  "three replicas with a pool": { zones: "bcd", podNetwork: "flannel", pools: { general: 2 } },
  "external etcd": { zones: "bc", nodes: "bcd" },
  "a virtual IP": { zones: "bcd", virtualIp: true },
  "a second address": { zones: "bcd", internalAddress: true },
};

describe.each(Object.entries(shapes))("C4, R21: restoring a cluster of %s", (_, wanted) => {
  const { desired, stateOf, remainsOf, plan, without } = cluster(wanted);
  const names = allInstances(desired).map(({ name }) => name);
  const starts = {
    "as it runs": desired,
    "with only its disks": without(names, "kept"),
    "without instances and disks": without(names),
    "after its deletion": onlyKeysOf(desired),
  };

  test.each(Object.entries(starts))("%s keeps the rules, and ends as the file says", (_, observed) => {
    const whole = plan(observed, { kind: "restore" }, { backup });
    expect(said(whole)).not.toMatch(/Q17[01]|Q05[03467]/);
    expect(brokenRestoreRules(whole.steps)).toEqual([]);
    expect(shapeOf(whole.steps.at(-1)?.after)).toEqual(shapeOf(desired));
  });

  test.each([desired, onlyKeysOf(desired)])(
    "R11: continues without the request from every step, also a torn one (%#)",
    (observed) => {
      const { steps } = plan(observed, { kind: "restore" }, { backup });
      const own = steps.filter(({ kind }) => /restore|fence|seed/.test(kind));
      for (const { id, kind, before, after } of own) {
        const [was, is] = [byAddress(stateOf(before)), byAddress(stateOf(after))];
        const seen = observeState([...is.values()], desired);
        expect(seen).toEqual(after);
        expect(story(plan(seen))).toEqual(story({ ...plan(seen), steps: steps.slice(id) }));
        for (const stage of kind === "begin-restore" ? [] : [1, 2, 3]) {
          let turn = stage;
          const torn = remainsOf(tear(was, is, stage, () => turn++ % 2 === 0));
          const rest = plan(torn).steps;
          expect(brokenRestoreRules(rest)).toEqual([]);
          expect(shapeOf(rest.at(-1)?.after ?? torn)).toEqual(shapeOf(desired));
        }
      }
    },
  );
});

describe("a restore of three replicas with a pool", () => {
  const { desired, plan, stateOf } = cluster({ zones: "bcd", podNetwork: "flannel", pools: { general: 2 } });
  const whole = plan(desired, { kind: "restore" }, { backup });
  const after = (kind: string) => whole.steps.find((step) => step.kind === kind)?.after ?? null;

  test("replaces the pool, whose kubelets would not register again, and compares the members last (R17)", () => {
    expect(story(whole).slice(0, 4)).toEqual([
      "begin-restore life",
      "fence life",
      "seed life-b",
      "accept-restore life",
    ]);
    expect(story(whole)).toEqual(expect.arrayContaining(["add-pool general-2", "delete-pool general"]));
    expect(whole.steps.at(-1)?.gates).toEqual([{ when: "before", check: "hashes-agree", subject: "life-b" }]);
  });

  test("the rules notice a missing gate, and a missing fence", () => {
    const ungated = brokenRestoreRules(whole.steps.map((step) => ({ ...step, gates: [] })));
    expect(ungated).toEqual([expect.stringContaining("only after the proof"), expect.stringContaining("R17")]);
    const before = { ...desired, ...after("begin-restore"), replicas: desired.replicas.slice(1) };
    const unfenced = whole.steps.filter(({ kind }) => kind === "seed").map((step) => ({ ...step, before }));
    expect(brokenRestoreRules(unfenced)).toContainEqual(expect.stringContaining("no old instance is left"));
  });

  test("starts no stopped member", () => {
    const stopped = changedAll(desired, (each) => ({ ...each, running: false }));
    expect(story(plan(stopped, { kind: "restore" }, { backup }))).toEqual(story(whole));
  });

  test("seeds a member that reports room on its disk, and else one whose disk is lost", () => {
    const seed = (observed: Topology | null, evidence: Partial<Evidence>) =>
      plan(observed, { kind: "restore" }, { backup, ...evidence }).steps[0]?.after?.restore?.seed;
    const room = reports({ "life-b": { diskPercent: 90 }, "life-c": { diskPercent: 3 } });
    expect(seed(desired, { reports: room })).toBe("life-c");
    expect(seed(cluster({ zones: "bcd" }).without(["life-d"]), {})).toBe("life-d");
  });

  test("is continued by the same request, even if there is a newer backup by then", () => {
    const newer = { ...backup, source: { ...source, id: "newer" } };
    const rest = plan(after("seed"), { kind: "restore" }, { backup: newer });
    expect(story(rest)).toEqual(story(whole).slice(3));
    expect(said(rest)).toContain("Q172");
  });

  test.each<ChangeRequest>([
    { kind: "restore", again: true },
    { kind: "restore", backup: "other" },
    { kind: "recover", from: "life-c" },
  ])("starts again for %j: it deletes the unproven seed, and keeps the data of before", (request) => {
    const again = plan(after("seed"), request, { backup: { ...backup, source: { ...source, id: "other" } } });
    expect(story(again).slice(0, 2)).toEqual(["begin-restore life", "fence life"]);
    expect(again.steps[0]?.after?.restore).toMatchObject({ attempt: 2, firstAttempt: 1 });
    expect(again.steps[1]?.after?.orphans.filter(({ etcdDisk }) => etcdDisk)).toHaveLength(3);
    expect(brokenRestoreRules(again.steps)).toEqual([]);
  });

  test("does not take the seed of an earlier restore for its own", () => {
    const { restore: _, ...torn } = whole.steps.at(-1)?.before ?? desired;
    expect(story(plan(torn))).toEqual(["finish-restore life"]);
    const next = plan(torn, { kind: "restore" }, { backup });
    expect(next.steps[0]?.after?.restore).toMatchObject({ attempt: 2, firstAttempt: 2 });
    expect(instancesOf(next.steps[1]?.after ?? desired)).toEqual([]);
  });

  test.each<[string, Topology | null, Partial<Evidence>, RegExp]>([
    ["without keys", null, { backup }, /holds no keys/],
    ["without a backup", desired, {}, /no backup of life/],
    ["from before its keys", desired, { backup, keysCreatedAt: Date.parse("2027-01-02") }, /an earlier cluster/],
    ["of another version", desired, { backup: { ...backup, kubernetesVersion: "1.35.4" } }, /Kubernetes 1.35.4/],
  ])("is refused %s", (_, observed, evidence, message) => {
    const refused = plan(observed, { kind: "restore" }, evidence);
    expect([refused.steps, said(refused)]).toEqual([[], expect.stringMatching(message)]);
  });

  test("is what an apply offers after a deletion that kept the keys", () => {
    const remedy = expect.stringContaining("quorate restore");
    expect(() => observeState(stateOf(onlyKeysOf(desired)), desired)).toThrow(expect.objectContaining({ remedy }));
  });
});

describe("C5: a recovery", () => {
  const three = cluster({ zones: "bcd" });
  const five = cluster({ zones: "bcdbc" });
  const recover = { kind: "recover" } as const;
  const twoLeft = five.without(["life-b", "life-b2", "life-c2"]);
  const survivors = reports({ "life-c": { revision: 600 }, "life-d": { revision: 700 } });

  test("chooses the survivor with the highest revision, and names those that it could not compare", () => {
    const plan = five.plan(twoLeft, recover, { reports: survivors, backup });
    const uncompared = ["life-b", "life-b2", "life-c2"];
    expect(chosen(plan)).toEqual({ kind: "member", name: "life-d", revision: 700, uncompared });
    expect(story(plan)).toContain("seed life-d");
    expect(brokenRestoreRules(plan.steps)).toEqual([]);
  });

  test.each([
    [499, "backup"],
    [500, "member"],
  ])("with a survivor at revision %i and a backup at 500 takes the %s", (revision, kind) => {
    const evidence = { backup, reports: reports({ "life-b": { revision } }) };
    expect(chosen(three.plan(three.without(["life-c", "life-d"]), recover, evidence))?.kind).toBe(kind);
  });

  test("takes the named survivor, and warns if it is behind", () => {
    const plan = five.plan(twoLeft, { ...recover, from: "life-c" }, { reports: survivors });
    expect(chosen(plan)).toMatchObject({ name: "life-c" });
    expect(said(plan)).toContain("Q173 life-d has newer data");
  });

  test("R20: takes the only disk, though its agent is too old to report a revision", () => {
    const plan = three.plan(three.without(["life-c", "life-d"]), recover, { reports: reports({ "life-b": {} }) });
    expect(chosen(plan)).toEqual({ kind: "member", name: "life-b", uncompared: ["life-c", "life-d"] });
  });

  test("takes the backup if no disk is left, and never prefers it to a disk that it cannot compare", () => {
    expect(chosen(three.plan(three.without(three.desired.members), recover, { backup }))).toEqual(source);
    const disks = three.without(three.desired.members, "kept");
    expect(said(three.plan(disks, recover, { backup }))).toMatch(/Q171 .* cannot be compared.*--from/);
    expect(story(three.plan(disks, { ...recover, from: "life-c" }))).toContain("seed life-c");
  });

  const stopped = changedAll(three.desired, (each) => ({ ...each, running: each.name === "life-b" }));
  const alone = reports({ "life-b": { revision: 9 } });
  const all = reports({ "life-b": { revision: 9 }, "life-c": { revision: 9 }, "life-d": { revision: 9 } });
  test.each<[string, Topology, Evidence["reports"], string | undefined, RegExp]>([
    ["etcd has a leader", three.desired, reports({ "life-b": { role: "leader" } }), "life-b", /Q170 .*has a quorum/],
    ["stopped members can start", stopped, alone, "life-b", /Q170 .*Start life-c, life-d/],
    ["silent members can be reset", three.desired, alone, undefined, /Q170 .*Reset life-c, life-d/],
    ["the members only cannot reach each other", three.desired, all, undefined, /Q170 .*port 2380/],
    ["--from names no member", three.desired, alone, "life-x", /Q171 "life-x"/],
  ])("is refused while %s", (_, observed, reports, from, message) => {
    const refused = three.plan(observed, { ...recover, from }, { reports });
    expect([refused.steps, said(refused)]).toEqual([[], expect.stringMatching(message)]);
  });

  test("gives up silent members if the survivor is named", () => {
    expect(story(three.plan(three.desired, { ...recover, from: "life-b" }, { reports: alone }))).toContain(
      "fence life",
    );
  });
});
