import { describe, expect, test } from "@jest/globals";
import { planChange } from "../../../src/change/plan-change.ts";
import { desiredControlPlane } from "../../../src/constructs/desired.ts";
import { synth } from "../../../src/constructs/synth.ts";
import type { Health } from "../../../src/plan/health.ts";
import type { Plan } from "../../../src/plan/plan.ts";
import { compareSpecs } from "../../../src/propose/compare-specs.ts";
import { propose } from "../../../src/propose/propose.ts";
import { headlineOf, verdictOf } from "../../../src/report/phrase/risk.ts";
import { versionChanges } from "../../../src/report/upgrade/upgrade.ts";
import { observe } from "../../../src/topology/observe.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { applied } from "../../kit/cluster/applied.ts";
import { settings } from "../../kit/cluster/cluster-fixture.ts";
import type { Wanted } from "../../kit/cluster/cluster-text.ts";
import { story } from "../../kit/cluster/torn-state.ts";
import { specWith } from "./versions-fixture.ts";

const whole = { podNetwork: "flannel", cloudAddOns: true, pools: { web: 3 }, backupBucket: "acme-backups" } as const;
const plan = (from: string, to: string, more: Partial<Wanted> = {}) =>
  compareSpecs(specWith(from, more), specWith(to, more));
const at = (text: string, more: Partial<Wanted> = {}) => desiredControlPlane(specWith(text, more));
const titles = ({ steps }: Plan) => steps.filter(({ kind }) => !kind.includes("backend")).map(({ title }) => title);
const gates = (step: Plan["steps"][number] | undefined) =>
  step?.gates.map(({ when, check, subject }) => `${when} ${check} ${subject}`);
const refusal = (from: string, to: string) =>
  plan(from, to).diagnostics.map(({ code, message, remedy }) => `${code} ${message}. ${remedy}`);
/** The topology after so many steps of an upgrade. */
const after = (count: number, from: string, to: string) => plan(from, to).steps[count - 1]?.after as Topology;

describe("C8: the steps", () => {
  test("a minor: control planes, kubelets, add-ons, pools (R15)", () => {
    expect(titles(plan("1.36.3", "1.37.3", whole))).toEqual([
      ...["b", "c", "d"].map((zone) => `Upgrade the control plane of prod-${zone} to 1.37.3`),
      "Let prod-d transfer etcd's leadership",
      "Update kube-proxy, CoreDNS and the kubelet of prod-d to 1.37.3, which restarts its static pods",
      ...["b", "c"].map((zone) => `Update the kubelet of prod-${zone} to 1.37.3, which restarts its static pods`),
      expect.stringMatching(/^Update cloud-controller-manager/),
      expect.stringMatching(/^Create pool web-2 in place of web/),
      expect.stringMatching(/^Drain/),
      expect.stringMatching(/^Delete pool web /),
    ]);
  });

  test("with emulation, and back, only control planes change", () => {
    const each = (verb: string, version: string) =>
      ["b", "c", "d"].map((zone) => `${verb} the control plane of prod-${zone} to ${version}`);
    expect(titles(plan("1.36.3", "1.37.3/1.36.3", whole))).toEqual(each("Upgrade", "1.37.3 emulating 1.36"));
    expect(titles(plan("1.37.3/1.36.3", "1.36.3", whole))).toEqual(each("Roll back", "1.36.3").toReversed());
    expect(titles(plan("1.37.3/1.36.3", "1.37.3"))[0]).toBe("End the emulation on prod-b");
  });

  test("a patch release goes back in the opposite order", () => {
    expect(titles(plan("1.36.8", "1.36.3")).map((title) => /kubelet|prod-. to/.exec(title)?.[0])).toEqual([
      ...Array(3).fill("kubelet"),
      ...["prod-d to", "prod-c to", "prod-b to"],
    ]);
  });

  test("etcd nodes get only their kubelets, and last", () => {
    expect(titles(plan("1.36.3", "1.36.8", { zones: "bc", nodes: "bcd" })).slice(2)).toEqual([
      "Update kube-proxy, CoreDNS and the kubelet of prod-b to 1.36.8",
      ...["c", "etcd-b", "etcd-c", "etcd-d"].map((name) => `Update the kubelet of prod-${name} to 1.36.8`),
    ]);
  });

  test("a replica waits for a backup, the one before it and its drain; the way back needs no backup (R14)", () => {
    expect(gates(plan("1.36.3", "1.37.3", whole).steps[4])).toEqual(
      expect.arrayContaining([
        "before backup-recent prod",
        "before versions-run prod-b",
        "before drained prod-c",
        "after versions-run prod-c",
      ]),
    );
    expect(plan("1.36.8", "1.36.3", whole).steps.flatMap(gates).join()).not.toContain("backup-recent");
  });

  test("leadership moves only if etcd restarts, also after an interrupted upgrade has drained the replica (R12)", () => {
    const keeping = ({ steps }: Pick<Plan, "steps">) =>
      steps.slice(0, 3).map((step) => [step.kind, step.after?.replicas[0]?.keepsLeadership ?? false]);
    const [kubernetes, etcd] = [plan("1.36.3", "1.36.8"), plan("1.36.3", "1.36.3 etcd 3.7.5")];
    expect(keeping(kubernetes)).toEqual([
      ["drain-backend", true],
      ["update-replica", true],
      ["attach-backend", false],
    ]);
    expect(kubernetes.steps.flatMap(gates).join()).not.toContain("not-leader");
    expect(keeping(etcd).flat()).not.toContain(true);
    expect(gates(etcd.steps[1])).toContain("before not-leader prod-b");

    const drained = after(1, "1.36.3", "1.36.8");
    expect(keeping(planChange(drained, at("1.36.3")))).toEqual([["attach-backend", false]]);
    expect(keeping(planChange(drained, at("1.36.3", { machineType: "n2-standard-8" })))).toEqual([
      ["update-settings", false],
      ["update-replica", false],
      ["attach-backend", false],
    ]);
    const attached = { ...drained, endpoint: at("1.36.3").endpoint };
    expect(keeping(planChange(attached, at("1.36.3")))).toEqual([["update-settings", false]]);
  });

  test("a kubelet of another minor restarts etcd and the API server, under the rules of any restart (R3, R12)", () => {
    const kubelet = (name: string, more: Partial<Wanted>) =>
      plan("1.36.3", "1.37.3", more).steps.find(({ title }) => title.includes(`kubelet of ${name}`));
    const ofMember = ["before quorum-while-down", "after versions-run", "after member-votes", "after etcd-healthy"];
    expect(gates(kubelet("prod-c", {}))).toEqual(
      expect.arrayContaining(
        [...ofMember, "before drained", "before not-leader", "after api-ready"].map((each) => `${each} prod-c`),
      ),
    );
    expect(gates(kubelet("prod-etcd-c", { nodes: "bcd" }))).toEqual(
      expect.arrayContaining([...ofMember.map((each) => `${each} prod-etcd-c`), "before versions-run prod-etcd-b"]),
    );
    expect(kubelet("prod-b", { zones: "b", acceptOutage: true })?.endpoint.interruption).toBe("outage");
    expect(plan("1.36.3", "1.37.3", { nodes: "b" }).diagnostics).toMatchObject([
      { code: "Q057", message: "Upgrading the kubelet of prod-etcd-b stops a cluster of one voter" },
    ]);
  });

  test.each([{}, { internal: true }, { unmanaged: true }, { virtualIp: true }])(
    "one replica at a time is drained, and the last one stays so for its kubelet: %j",
    (endpoint) => {
      const { steps } = plan("1.36.3", "1.37.3", endpoint);
      const each = ["drain-backend", "update-replica", "attach-backend"];
      expect(steps.map(({ kind }) => kind)).toEqual([
        ...[...each, ...each, "drain-backend", "update-replica", "update-settings"],
        ...["update-replica", "attach-backend", ...each, ...each],
      ]);
    },
  );

  test("an etcd node waits until the one before it runs the new version", () => {
    const { steps } = plan("1.36.3", "1.36.3 etcd 3.7.5", { nodes: "bcd" });
    expect(steps.map(({ title }) => title)).toEqual(
      ["b", "c", "d"].map((zone) => `Upgrade etcd on prod-etcd-${zone} to 3.7.5`),
    );
    expect(gates(steps[1])).toEqual(
      expect.arrayContaining(["before versions-run prod-etcd-b", "before quorum-while-down prod-etcd-c"]),
    );
  });

  test("without the key, etcd keeps its version, and new members get that", () => {
    const { to, steps } = compareSpecs(specWith("1.36.3 etcd 3.7.5"), specWith("1.36.3", { zones: "bcdbc" }));
    expect(to?.replicas.map(({ etcdVersion }) => etcdVersion)).toEqual(Array(5).fill("3.7.5"));
    expect(steps.map(({ kind }) => kind)).not.toContain("update-replica");
  });

  test("every topology on the way can be read back from the state (R11)", () => {
    for (const { after } of plan("1.37.3/1.36.3", "1.37.3", { nodes: "bcd" }).steps.slice(1, 12))
      expect(observe(applied(synth(settings, after as Topology)))).toEqual({ kind: "cluster", topology: after });
  });
});

describe("R18: the verdict says whether there is a way back", () => {
  test.each([
    [
      "1.36.3",
      "1.36.8",
      "caution",
      "Upgrades Kubernetes from 1.36.3 to 1.36.8: reverting this change rolls it back; the cluster has no backups",
    ],
    [
      "1.36.3",
      "1.37.3",
      "danger",
      "with no way back: the cluster has no backups, so turn them on first; with emulatedVersion 1.36.3 it could be reverted",
    ],
    ["1.36.3", "1.37.3/1.36.3", "caution", "to 1.37.3 emulating 1.36: reverting this change rolls it back"],
    ["1.37.3/1.36.3", "1.37.3", "danger", "Commits the upgrade to Kubernetes 1.37.3, with no way back"],
    ["1.37.3/1.36.3", "1.36.3", "caution", "Rolls back Kubernetes from 1.37.3 emulating 1.36 to 1.36.3"],
    ["1.36.3", "1.36.3 etcd 3.7.5", "danger", "Upgrades etcd from 3.6.16 to 3.7.5, with no way back"],
    ["1.37.3", "1.37.33", "caution", "check that 1.37.33 exists, because Quorate knows none after 1.37.3"],
    ["1.36.3", "1.36.3 etcd 3.6.18", "caution", "setting etcd.version to 3.6.16 rolls it back"],
    ["1.36.3", "1.37.3/1.36.1", "caution", "emulatedVersion takes the nodes from 1.36.3 to 1.36.1"],
    ["1.36.3", "1.37.3/1.36.95", "caution", "check that 1.36.95 exists"],
    ["1.37.3/1.36.3", "1.37.3/1.36.95", "caution", "check that 1.36.95 exists"],
  ])("%s → %s", (from, to, level, text) => {
    expect(verdictOf(plan(from, to))).toMatchObject({ level, text: expect.stringContaining(text) });
  });

  test("with backups, the way back is a restore", () => {
    expect(verdictOf(plan("1.36.3", "1.37.3", whole)).text).toContain("with no way back but a restore");
  });

  test.each([
    ["1.36.3", "1.37.99", "1.37.3", /^Upgrades Kubernetes from 1\.36\.3 to 1\.37\.3, with no way back/],
    ["1.36.3", "1.36.95", "1.36.8", /^Upgrades Kubernetes from 1\.36\.3 to 1\.36\.8: going back to 1\.36\.3 rolls/],
    ["1.36.3", "1.36.3 etcd 3.7.99", "1.36.3 etcd 3.7.5", /^Upgrades etcd from 3\.6\.16 to 3\.7\.5, with no way back/],
    ["1.37.3/1.36.3", "1.37.3", "1.36.3", /^Rolls back .*objects may lose fields that only 1\.37 has/],
  ])("from %s, after one replica was told %s, to %s", (from, begun, to, text) => {
    const { from: was, to: is } = propose({ spec: specWith(to), observed: after(2, from, begun), basis: "state" });
    expect(versionChanges(was as Topology, is as Topology)).toMatchObject([
      { stake: { text: expect.stringMatching(text) } },
    ]);
  });

  test("in the headline too", () => {
    expect(headlineOf(plan("1.36.3", "1.37.3", whole))).toBe(
      "upgrade Kubernetes from 1.36.3 to 1.37.3; replace the pools; update cloud-controller-manager, with no way back",
    );
  });
});

describe("refusals", () => {
  test.each([
    ["1.34.2", "1.37.3", /cannot skip a minor.*1\.35\.12, then 1\.36\.8, then 1\.37\.3/],
    ["1.36.1/1.35.2", "1.37.3/1.36.1", /cannot skip a minor.*1\.36\.1, then 1\.37\.3.*without emulatedVersion/],
    ["1.37.3", "1.36.3", /cannot go back.*quorate restore/],
    ["1.37.3", "1.37.3/1.36.3", /cannot go back/],
    ["1.36.3 etcd 3.7.5", "1.36.3 etcd 3.6.16", /etcd cannot go back/],
    ["1.36.3", "1.36.8 etcd 3.7.5", /in one plan/],
  ])("%s → %s", (from, to, text) => {
    expect(refusal(from, to)).toEqual([expect.stringMatching(new RegExp(`^Q051 .*${text.source}`))]);
  });

  test("one replica needs acceptOutage", () => {
    expect(plan("1.36.3", "1.36.8", { zones: "b" }).diagnostics).toMatchObject([{ code: "Q057" }]);
    expect(verdictOf(plan("1.36.3", "1.36.8", { zones: "b", acceptOutage: true })).kind).toBe("outage");
  });

  test("a recovery keeps the version", () => {
    expect(story(at("1.36.3"), at("1.37.3"), { kind: "recover" })).toEqual(["Q051"]);
  });
});

describe("in the middle of an upgrade", () => {
  const firstUpgraded = after(2, "1.36.3", "1.37.3");
  const firstIsDown: Health = { "prod-b": "unhealthy", "prod-c": "healthy", "prod-d": "healthy" };

  test("a replica that does not become ready stops the wave, and goes back alone", () => {
    const { steps, diagnostics } = planChange(firstUpgraded, at("1.37.3"), undefined, firstIsDown);
    expect([steps, diagnostics]).toMatchObject([
      [],
      [{ code: "Q053", remedy: expect.stringContaining("revert the upgrade") }],
    ]);
    expect(story(firstUpgraded, at("1.36.3"), undefined, firstIsDown)).toEqual([
      "update-replica b",
      "attach-backend b",
    ]);
  });

  test("a replacement joins with the version that works, and ends at the new one", () => {
    const { steps } = planChange(firstUpgraded, at("1.37.3"), { kind: "replace", replica: "prod-b" }, firstIsDown);
    const added = steps.find(({ kind }) => kind === "add-replica");
    expect(added?.after?.replicas[0]).toMatchObject({ name: "prod-b", kubernetesVersion: "1.36.3" });
    expect(steps.at(-1)?.after?.replicas).toMatchObject(Array(3).fill({ kubernetesVersion: "1.37.3" }));
  });

  test("a replica that its new kubelet keeps down stops the wave, and can be replaced", () => {
    const stuck = after(13, "1.36.3", "1.37.3");
    expect(story(stuck, at("1.37.3"), undefined, firstIsDown)).toEqual(["Q053"]);
    expect(story(stuck, at("1.37.3"), { kind: "replace", replica: "prod-b" }, firstIsDown)).toContain("add-replica b");
  });

  test("a plan that leaves the versions as they are says nothing of them", () => {
    expect(versionChanges(firstUpgraded, firstUpgraded)).toEqual([]);
  });

  test("a stopped replica starts with the version that it has", () => {
    const three = at("1.36.3");
    const stopped = {
      ...three,
      replicas: three.replicas.map((each) => ({ ...each, running: each.name !== "prod-b" })),
    };
    expect(planChange(stopped, at("1.37.3"), undefined, firstIsDown).steps[0]?.title).toBe(
      "Start prod-b, which is stopped",
    );
  });

  test("once a kubelet has followed, there is no way back", () => {
    expect(story(after(10, "1.36.3", "1.37.3"), at("1.36.3"))).toEqual(["Q051"]);
  });

  test("etcd can go back while one member has the old minor", () => {
    const mixed = after(2, "1.36.3", "1.36.3 etcd 3.7.5");
    expect(story(mixed, at("1.36.3"), { kind: "none", etcdVersion: "3.6.16" })).toEqual([
      "update-replica b",
      "attach-backend b",
    ]);
  });
});
