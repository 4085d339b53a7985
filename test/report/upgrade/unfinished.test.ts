import { expect, test } from "@jest/globals";
import { compareSpecs } from "../../../src/propose/compare-specs.ts";
import { nextStep } from "../../../src/report/status/next-step.ts";
import { renderStatus } from "../../../src/report/status/status-text.ts";
import { unfinishedUpgrade } from "../../../src/report/upgrade/unfinished.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { specWith } from "../../change/upgrade/versions-fixture.ts";
import { now, statusOf } from "../status/status-fixture.ts";

const shape = { podNetwork: "flannel", pools: { web: 0 } } as const;
const backedUp = { backupBucket: "acme-backups" };
const stepsOf = (from: string, to: string) => compareSpecs(specWith(from, shape), specWith(to, shape)).steps;

test("status says which replica has which version in a commit that was interrupted, and how to finish it", () => {
  const topology = stepsOf("1.37.3/1.36.3", "1.37.3")[1]?.after as Topology;
  const text = renderStatus(statusOf(topology), topology, now, { color: false, width: 200 });
  expect(text).toContain("control planes: 1.37.3 (prod-b); 1.37.3 emulating 1.36 (prod-c, prod-d)");
  expect(text).toMatch(/An upgrade is not finished\..*\n.*quorate apply/);
});

test("overdue backups come before the rest of an upgrade, which waits for one", () => {
  const [from, to] = [specWith("1.36.3", backedUp), specWith("1.36.8", backedUp)];
  const status = statusOf(compareSpecs(from, to).steps[1]?.after as Topology);
  expect(status.unfinishedUpgrade).toBeDefined();
  expect(nextStep(status, now).commands[0]).toMatch(/^quorate doctor/);
});

test("members of etcd that differ are an unfinished upgrade only if the file names a version", () => {
  const topology = stepsOf("1.36.3", "1.36.3 etcd 3.7.5").find(({ title }) => title.startsWith("Upgrade etcd"))?.after;
  const unfinished = (file: string) => statusOf(topology as Topology, {}, null, specWith(file)).unfinishedUpgrade;
  expect(unfinished("1.36.3 etcd 3.7.5")).toEqual(["etcd: 3.7.5 (prod-b); 3.6.16 (prod-c, prod-d)"]);
  expect(unfinished("1.36.3")).toBeUndefined();
});

test.each([
  ["1.36.3", "1.36.8"],
  ["1.36.3", "1.37.3"],
  ["1.36.3", "1.37.3/1.36.3"],
  ["1.37.3/1.36.3", "1.37.3"],
])("%s → %s is unfinished from its first change of version to its last", (from, to) => {
  const steps = stepsOf(from, to);
  const unfinished = steps.map(({ after }) => Number(unfinishedUpgrade(after as Topology).length > 0));
  // A replica is drained first, and one may be attached last.
  expect(unfinished.join("")).toMatch(/^01+0{1,2}$/);
});
