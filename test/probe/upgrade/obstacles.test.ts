import { expect, test } from "@jest/globals";
import { desiredControlPlane } from "../../../src/constructs/desired.ts";
import { compareSpecs } from "../../../src/propose/compare-specs.ts";
import { propose } from "../../../src/propose/propose.ts";
import { agentOf } from "../../../src/topology/agent.ts";
import { type StatusReport, statusReport } from "../../../src/topology/status-report.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { versionsOf } from "../../../src/topology/upgrade/versions.ts";
import { specWith } from "../../change/upgrade/versions-fixture.ts";

const shape = { podNetwork: "flannel", pools: { web: 0 }, backupBucket: "acme-backups" } as const;
const rest = desiredControlPlane(specWith("1.36.3", shape));
const noBackup = { backup: { id: null, ageSeconds: null, revision: null, error: "403" } };
const obstacles: StatusReport["obstacles"] = {
  apis: [
    ["1.37", "things.v1beta1.example.k8s.io"],
    ["1.40", "later.v1beta1.example.k8s.io"],
  ],
  webhooks: ["policy"],
  budgets: ["shop/web"],
};

/** Returns the findings about upgrades of a plan on a cluster whose replicas report this. */
function findings(to: string, reported: Partial<StatusReport>, observed: Topology = rest): string[] {
  const reports = observed.replicas.map((replica, index) =>
    statusReport.parse({
      ...{
        name: replica.name,
        memberId: "1",
        role: index === 0 ? "leader" : "follower",
        voters: observed.members,
        learners: [],
      },
      ...{
        alarms: [],
        drained: false,
        apiReady: true,
        sequence: 1,
        agent: agentOf(replica.startupScript),
        bootDiskFreeMiB: 9000,
      },
      ...{
        versions: versionsOf(replica, true),
        backup: { id: "a", ageSeconds: 60, revision: 1, error: null },
        ...reported,
      },
    }),
  );
  const snapshot = new Map(reports.map((report) => [report.name, report]));
  return propose({ spec: specWith(to, shape), observed, basis: "verified", snapshot })
    .diagnostics.filter(({ code }) => /Q18|Q051|Q081/.test(code))
    .map(({ code, message }) => `${code} ${message}`);
}

test("C8: nothing stands in the way of a healthy cluster, or of a plan that is no upgrade", () => {
  expect([findings("1.37.3", {}), findings("1.36.3", { obstacles, bootDiskFreeMiB: 1, ...noBackup })]).toEqual([
    [],
    [],
  ]);
});

test("removed APIs, webhooks and budgets are named; an emulation drains no pool", () => {
  const named = [
    /^Q184 .*1\.37\.3 does not serve: things[\w.]+$/,
    /^Q184 .*webhooks.*: policy$/,
    /^Q184 PodDis.*: shop\/web$/,
  ].map((each) => expect.stringMatching(each));
  expect(findings("1.37.3", { obstacles })).toEqual(named);
  expect(findings("1.37.3/1.36.3", { obstacles })).toEqual(named.slice(0, 2));
});

test.each([
  ["no backup", noBackup, /^Q185 .*recent backup.*403/],
  ["a full disk", { bootDiskFreeMiB: 500 }, /^Q185 The boot disk of prod-b has 500 MiB/],
  ["an alarm", { alarms: ["NOSPACE"] }, /^Q081/],
])("%s refuses an upgrade", (_, reported, text) => {
  expect(findings("1.37.3", reported)).toContainEqual(expect.stringMatching(text));
});

test("an alpha feature refuses only an emulation", () => {
  const reported = { obstacles: { apis: [], webhooks: [], budgets: [], alpha: ["Things"] } };
  expect(findings("1.37.3/1.36.3", reported)).toEqual([expect.stringMatching(/^Q185 Alpha .*: Things$/)]);
  expect(findings("1.37.3", reported)).toEqual([]);
});

test("neither stops a rollback", () => {
  expect(findings("1.36.1", { ...noBackup, bootDiskFreeMiB: 500 })).toEqual([]);
});

test("control planes can go back without emulation until all of them have run the new minor", () => {
  const allTold = compareSpecs(specWith("1.36.3", shape), specWith("1.37.3", shape)).steps[8]?.after as Topology;
  expect(findings("1.36.3", {}, allTold)).toEqual([expect.stringMatching(/^Q051 .*every API server runs 1\.37\.3/)]);
  const stuck = { versions: { controlPlane: "1.36.3" }, upgradeWaitsFor: "HTTP Error 404" };
  expect(findings("1.36.3", stuck, allTold)).toEqual(Array(3).fill(expect.stringMatching(/^Q186 .*404/)));
});
