import { describe, expect, test } from "@jest/globals";
import { planChange } from "../../src/change/plan-change.ts";
import { onlyReplaces } from "../../src/plan/only-replaces.ts";
import type { ResourceChange } from "../../src/plan/resource-change.ts";
import { detailPlan } from "../../src/propose/detail-plan.ts";
import type { Topology } from "../../src/topology/topology.ts";
import { atRest, settings } from "../kit/cluster/cluster-fixture.ts";

const rest = atRest("b c d");
const replacement = (observed: Topology, target: Topology, drift: readonly ResourceChange[] = []) => {
  const change = planChange(observed, target, { kind: "replace", replica: "prod-c" }, null, drift);
  expect(change.steps.map(({ kind }) => kind)).toContain("add-replica");
  return detailPlan(change, observed, settings, "verified", drift);
};

describe("a replacement that nobody has reviewed (D4, D7)", () => {
  test("does nothing else, from its beginning and from wherever it was interrupted", () => {
    const plan = replacement(rest, rest);
    expect(onlyReplaces(plan, "prod-c")).toBe(true);
    for (const { before } of plan.steps) expect(onlyReplaces({ ...plan, from: before }, "prod-c")).toBe(true);
    const begun = plan.steps.find(({ kind }) => kind === "add-replica")?.before ?? null;
    expect(onlyReplaces({ ...plan, from: begun }, "prod-b")).toBe(false);
  });

  test("is not one that begins the cluster or ends it, or comes while one is being initialised", () => {
    const plan = replacement(rest, rest);
    for (const other of [
      { from: null },
      { to: null },
      { from: null, to: null },
      { from: { ...rest, secretAccess: "write" } as const },
    ])
      expect(onlyReplaces({ ...plan, ...other }, "prod-c")).toBe(false);
  });

  test("clears away what an instance has left that is gone, and nobody else's", () => {
    const orphans = [{ name: "prod-c", address: true }];
    const plan = replacement(rest, rest);
    const from = { ...rest, orphans };
    expect(onlyReplaces({ ...plan, from }, "prod-c")).toBe(true);
    expect(onlyReplaces({ ...plan, from }, "prod-b")).toBe(false);
  });

  test("is not one that also applies what the cluster waits for, or sets drift back", () => {
    const open = { ...rest, settings: { ...rest.settings, allowedCidrs: ["0.0.0.0/0"] } } as Topology;
    const drift: ResourceChange = {
      ...{ address: "google_compute_firewall.api", actions: ["update"], before: {}, after: {}, afterUnknown: {} },
    };
    for (const plan of [
      replacement(rest, open),
      replacement(rest, atRest("b c d e@b f@c")),
      replacement(rest, atRest("b! c d")),
      replacement(rest, rest, [drift]),
    ]) {
      expect(onlyReplaces(plan, "prod-c")).toBe(false);
    }
  });
});
