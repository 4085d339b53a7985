import { describe, expect, test } from "@jest/globals";
import { planChange } from "../../src/change/plan-change.ts";
import { standaloneControlPlane } from "../../src/constructs/desired.ts";
import { synth } from "../../src/constructs/synth.ts";
import { resourceType } from "../../src/topology/names.ts";
import { observe } from "../../src/topology/observe.ts";
import type { Topology } from "../../src/topology/topology.ts";
import { applied } from "../kit/cluster/applied.ts";
import { atRest, settings, specOf } from "../kit/cluster/cluster-fixture.ts";
import { apart, withNodes } from "../kit/cluster/external-etcd-fixture.ts";
import { sick, story } from "../kit/cluster/torn-state.ts";

const handedOver = (topology: Topology): Topology => ({ ...topology, secretAccess: "handover" });
const three = atRest("b c d");

describe.each([
  ["stacked etcd", specOf("b c d")],
  ["external etcd", withNodes("b c d", "b c")],
])("the state of a plain `terraform apply`, with %s", (_, spec) => {
  const topology = standaloneControlPlane(spec, false);
  const resources = applied(synth(settings, topology));

  test("is observed as a handover, not as a creation that is under way", () => {
    expect(observe(resources)).toEqual({ kind: "cluster", topology: handedOver(topology) });
  });

  test("is a lost cluster if all instances are gone: no creation deletes its data disks", () => {
    expect(observe(resources.filter(({ type }) => type !== resourceType.instance)).kind).toBe("lost");
  });
});

describe("taking a cluster over", () => {
  test.each([
    ["one replica", atRest("b"), ["none"]],
    ["three replicas", three, ["read", "none"]],
    ["external etcd", apart("b c d", "b c"), ["read", "none"]],
  ])("of %s withdraws the permissions and changes nothing else", (_, topology, accesses) => {
    const { steps } = planChange(handedOver(topology), topology);
    expect(steps.map(({ after }) => after)).toEqual(accesses.map((secretAccess) => ({ ...topology, secretAccess })));
  });

  test.each([
    ["b", "b c d"],
    ["b c d", "b c d e@b f@c"],
  ])("R1, R6: from %s to %s takes the steps of any running cluster", (from, to) => {
    const usual = story(atRest(from), atRest(to));
    expect(story(handedOver(atRest(from)), atRest(to))).toEqual(["revoke-secret-writer prod", ...usual]);
  });

  test("does not wait for a first replica that has died since", () => {
    const [revoke] = planChange(handedOver(three), three, undefined, sick(three, "b")).steps;
    expect(revoke?.gates).toEqual([{ when: "before", check: "member-votes", subject: "prod-c" }]);
  });

  test("waits for the keys while nobody is up, and leaves the keys readable for those who join", () => {
    const { steps } = planChange(handedOver(three), three, undefined, sick(three, "b c d"));
    expect(steps).toMatchObject([
      { after: { secretAccess: "read" }, gates: [{ when: "before", check: "member-votes", subject: "prod-b" }] },
    ]);
  });
});
