import { expect, test } from "@jest/globals";
import { planChange } from "../../src/change/plan-change.ts";
import { missingAddOns } from "../../src/probe/missing-add-ons.ts";
import { missingGrants } from "../../src/probe/missing-grants.ts";
import { desiredTopology } from "../../src/topology/desired.ts";
import { parseStatus, type StatusReport } from "../../src/topology/status-report.ts";
import { poolSpec, specOf, startupScript } from "../kit/cluster/cluster-fixture.ts";

const without = desiredTopology(specOf("b"), startupScript);
const withFlannel = desiredTopology(specOf("b"), startupScript, '{"flannel":[]}');

function report(name: string, addOns?: StatusReport["addOns"]): StatusReport {
  const own = { name, memberId: null, role: "leader", voters: [], learners: [], alarms: [] };
  const parsed = parseStatus(JSON.stringify({ ...own, drained: false, apiReady: true, sequence: 1, addOns }));
  if (parsed === undefined) throw new Error("this is a report");
  return parsed;
}

/** What is said of the way from one topology to another, where the replica reports these add-ons, or none at all. */
function said(from: typeof without, to: typeof without, addOns?: StatusReport["addOns"]): readonly string[] {
  const snapshot = new Map([["prod-b", report("prod-b", addOns)]]);
  return missingAddOns(planChange(from, to), from, snapshot).map(({ code, message }) => `${code} ${message}`);
}

test("an add-on that is not ready is named where no gate will wait for it (Q087)", () => {
  expect(said(withFlannel, withFlannel, [])).toEqual(["Q087 flannel is not ready in the cluster"]);
  expect(said(withFlannel, withFlannel, ["flannel"])).toEqual([]);
  expect(said(without, withFlannel, [])).toEqual([]);
  expect(said(without, without, [])).toEqual([]);
});

test("one replica that does not know yet says nothing against another one that does", () => {
  const two = desiredTopology(specOf("b c"), startupScript, '{"flannel":[]}');
  const snapshot = new Map([
    ["prod-b", report("prod-b", ["flannel"])],
    ["prod-c", report("prod-c", [])],
  ]);
  expect(missingAddOns(planChange(two, two), two, snapshot)).toEqual([]);
});

test("C2: a replica that cannot drain nodes yet is named before a gate waits for it in vain (Q087)", () => {
  const [pools, none] = [[poolSpec("general")], []].map((workers) =>
    desiredTopology(specOf("b", undefined, { workers }), startupScript, '{"workers":[]}'),
  );
  if (pools === undefined || none === undefined) throw new Error("there are two topologies");
  const earlier = new Map([["prod-b", { ...report("prod-b", ["workers"]), nodes: { general: 3 } }]]);
  const messages = (to: typeof pools) =>
    missingAddOns(planChange(pools, to), pools, earlier).map(({ message }) => message);
  expect(messages(none)).toEqual([expect.stringMatching(/^prod-b cannot drain nodes yet/)]);
  expect(messages(pools)).toEqual([]);
});

test("a replica that an earlier release has started is named before a gate waits for it in vain (Q087)", () => {
  expect(said(without, withFlannel)).toEqual([expect.stringMatching(/^Q087 prod-b cannot install add-ons yet/)]);
  expect(said(without, without)).toEqual([]);
});

test("C7: an add-on is said to be off where it is new, or a replica says so (Q117)", () => {
  const withDisks = desiredTopology(specOf("b"), startupScript, '{"flannel":[],"persistent-disk":[]}');
  const off = (from: typeof without | null, to: typeof without, granted?: readonly string[]) => {
    const snapshot = granted ? new Map([["prod-b", { ...report("prod-b"), granted }]]) : null;
    return missingGrants(planChange(from, to), from, snapshot).map(({ message }) => message.split(": ")[1]);
  };
  expect(off(null, withDisks)).toEqual(["persistent-disk"]);
  expect(off(withDisks, withDisks, [])).toEqual(["persistent-disk"]);
  expect(off(withDisks, withDisks, ["persistent-disk"])).toEqual([]);
  expect(off(withDisks, withDisks)).toEqual([]);
  expect(off(withDisks, without, [])).toEqual([]);
});
