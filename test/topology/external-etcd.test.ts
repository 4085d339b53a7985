import { expect, test } from "@jest/globals";
import { synth } from "../../src/constructs/synth.ts";
import { observe, withoutInstance } from "../../src/topology/observe.ts";
import { applied } from "../kit/cluster/applied.ts";
import { settings } from "../kit/cluster/cluster-fixture.ts";
import { apart } from "../kit/cluster/external-etcd-fixture.ts";

test.each([
  ["b", "b"],
  ["b c d", "b c"],
  ["b c d e@b f@c", "b c d"],
])("B1: of etcd on nodes %s and replicas %s, the state shows all that was asked for", (nodes, replicas) => {
  const topology = apart(nodes, replicas);
  expect(observe(applied(synth(settings, topology)))).toEqual({ kind: "cluster", topology });
});

test("R11, B1: a replica that others were told of, and that the state does not know, is looked for", () => {
  const resources = applied(synth(settings, apart("b c d", "b c")));
  const left = resources.filter(({ name, type }) => type !== "google_compute_instance" || name !== "replica_prod-c");
  expect(withoutInstance(left)).toEqual({ members: [], replicas: ["prod-c"] });
  expect(withoutInstance(resources)).toEqual({ members: [], replicas: [] });
});

test("R11: a new etcd node is looked for, even if it was announced to one other node only", () => {
  const grown = applied(synth(settings, apart("b c d", "b")));
  const torn = applied(synth(settings, apart("b c", "b"))).map((resource) =>
    resource.name.endsWith("etcd-b")
      ? (grown.find(({ type, name }) => type === resource.type && name === resource.name) ?? resource)
      : resource,
  );
  expect(withoutInstance(torn).members).toEqual(["prod-etcd-d"]);
});
