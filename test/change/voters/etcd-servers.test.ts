import { describe, expect, test } from "@jest/globals";
import { planChange } from "../../../src/change/plan-change.ts";
import { etcdServers } from "../../../src/change/voters/etcd-servers.ts";
import type { Health } from "../../../src/plan/health.ts";
import { atRest, withEndpoint } from "../../kit/cluster/cluster-fixture.ts";
import { apart } from "../../kit/cluster/external-etcd-fixture.ts";

describe("B1: the etcd nodes that API servers are told of on the way", () => {
  const told = (from: string, to: string, health: Health = null) =>
    etcdServers(apart(from, "b"), apart(to, "b"), health)?.map((host) =>
      host.replaceAll(/prod-etcd-|europe-west1-/g, ""),
    );

  test.each([
    ["those that stay, before the others leave", "b c d", "b", ["b.b"]],
    ["what they know, as long as some are to come", "b", "b c d", undefined],
    ["all, until the one that stays has moved", "b c d", "b@c", ["b.b", "c.c", "d.d"]],
    ["all, until the last one that stays has moved", "b c d", "b c@d", ["b.b", "c.c", "d.d"]],
    ["those that stay, whose machines change", "b c d", "b!", ["b.b"]],
  ])("%s", (_, from, to, hosts) => {
    expect(told(from, to)).toEqual(hosts);
  });

  test("those that leave too, where none that stays answers", () => {
    const down = { "prod-etcd-b": "unhealthy" } as const;
    expect(told("b c d", "b", down)).toEqual(["b.b", "c.c", "d.d"]);
    expect(told("b c d", "b c", down)).toEqual(["b.b", "c.c"]);
  });

  test("not one that is no member any more, and nobody where etcd runs beside them", () => {
    const left = { ...apart("b c d", "b"), members: ["prod-etcd-b", "prod-etcd-c"] };
    expect(etcdServers(left, apart("b@c c", "b"), null)).toEqual([
      "prod-etcd-b.europe-west1-b",
      "prod-etcd-c.europe-west1-c",
    ]);
    expect(etcdServers(atRest("b"), atRest("b"), null)).toBeUndefined();
  });

  test("a replica of an interrupted creation learns that the first node is to be elsewhere", () => {
    const wanted = apart("b", "b");
    const half = { ...wanted, etcdNodes: [], members: [], secretAccess: "write" as const };
    const [create] = planChange(half, apart("b@c", "b")).steps;
    expect(create?.after?.replicas[0]?.etcdServers).toEqual(["prod-etcd-b.europe-west1-c"]);
  });
});

describe("B1: an etcd node moves to another zone while a replica leaves", () => {
  const order = (nodes: string, replicas: string, acceptOutage = false) => {
    const plan = planChange(apart("b c d", "b c"), apart(nodes, replicas), { kind: "none", acceptOutage });
    if (plan.steps.length === 0) return plan.diagnostics.map(({ code }) => code);
    return plan.steps.filter(({ kind }) => kind.startsWith("delete-")).map(({ subject }) => subject);
  };

  test("the node goes first where the last API server would have to restart for it", () => {
    expect(order("b@c c d", "b")).toEqual(["prod-etcd-b", "prod-c"]);
  });

  test("the replica goes first where two are left, or the node does not come back", () => {
    expect(order("b@c c d", "b d")).toEqual(["prod-c", "prod-etcd-b"]);
    expect(order("c d e@b", "b")).toEqual(["prod-c", "prod-etcd-b"]);
  });

  test("not the last node that the replica knows: then an outage has to be accepted", () => {
    expect(order("b@c c@d d@b", "b")).toEqual(["Q057"]);
    expect(order("b@c c@d d@b", "b", true)[0]).toBe("prod-c");
  });
});

test("B1: nobody is sent to a backup because of a replica that has no data", () => {
  const health = { "prod-b": "unknown", "prod-c": "unknown" } as const;
  const left = { ...apart("b", "b c"), replicas: apart("b", "b").replicas };
  const [refused] = planChange(
    withEndpoint(left, { backends: ["prod-b"] }),
    apart("b", "b"),
    undefined,
    health,
  ).diagnostics;
  expect(refused?.remedy).toMatch(/instance of prod-b\..*data is safe in etcd/);
});

test("B1: the secrets can be read until the last etcd node has joined, though no replica joins", () => {
  const joining = { ...apart("b", "b c"), secretAccess: "read" } as const;
  const { steps } = planChange(withEndpoint(joining, { backends: ["prod-b"] }), apart("b c d", "b c"));
  expect(steps[0]).toMatchObject({ kind: "attach-backend", after: { secretAccess: "read" } });
});

test("B1: two of three nodes move under their names while a replica leaves, without an outage", () => {
  const { steps } = planChange(apart("b c d", "b c"), apart("b@c c@b d", "b"));
  expect(new Set(steps.map(({ endpoint }) => endpoint.interruption))).toEqual(new Set(["none", "brief"]));
});
