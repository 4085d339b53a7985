import { expect, test } from "@jest/globals";
import { planChange } from "../../../src/change/plan-change.ts";
import { synth } from "../../../src/constructs/synth.ts";
import { observe } from "../../../src/topology/observe.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { applied } from "../../kit/cluster/applied.ts";
import { settings } from "../../kit/cluster/cluster-fixture.ts";
import { behindOwn as cluster } from "../../kit/cluster/self-closing-fixture.ts";

const resources = (topology: Topology) => applied(synth(settings, topology));

test("B2: behind a load balancer of one's own: from nothing to three replicas, to new machines, to one", () => {
  let current: Topology | null = null;
  for (const replicas of ["b", "b c d", "b! c! d!", "b!"]) {
    const { steps, diagnostics } = planChange(current, cluster(replicas));
    expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
    expect(steps.length).toBeGreaterThan(0);
    for (const step of steps) {
      expect(step.endpoint.interruption).toBe("none");
      if (step.after !== null)
        expect(observe(resources(step.after))).toEqual({ kind: "cluster", topology: step.after });
    }
    current = steps.at(-1)?.after ?? null;
    expect(current).toEqual(cluster(replicas));
  }
});

test("B2: Quorate makes no address and no load balancer, and only the owner's may reach the API from outside", () => {
  const made = resources(cluster("b c d"));
  expect(made.map(({ type }) => type).filter((type) => /forwarding|backend|health|group/.test(type))).toEqual([]);
  expect(made.filter(({ type, name }) => type === "google_compute_address" && name === "endpoint")).toEqual([]);
  const rule = made.find(({ type, name }) => type === "google_compute_firewall" && name === "api");
  expect(rule?.attributes).toMatchObject({ source_ranges: ["10.0.9.10/32", "10.0.9.11/32"] });
});

test("a range counts as allowed when the firewall and all replicas know it: a torn change is finished", () => {
  const target = cluster("b c d");
  const torn = resources(target).map((resource) => {
    if (resource.type !== "google_compute_instance" || !resource.name.endsWith("prod-c")) return resource;
    const text = JSON.stringify(resource.attributes).replaceAll(String.raw`,\"10.0.9.11/32\"`, "");
    return { ...resource, attributes: JSON.parse(text) };
  });
  const seen = observe(torn);
  expect(seen).toMatchObject({ topology: { settings: { endpoint: { allowedCidrs: ["10.0.9.10/32"] } } } });
  const { steps } = planChange((seen as { topology: Topology }).topology, target);
  expect(steps.map(({ kind }) => kind)).toEqual(["update-settings"]);
});

test("Q096: a plan says what the load balancer's own list needs", () => {
  const said = (from: string | null, to: string) =>
    planChange(from === null ? null : cluster(from), cluster(to)).diagnostics.flatMap(({ code, message }) =>
      code === "Q096" ? [message] : [],
    );
  expect(said(null, "b c d")).toEqual(["Your load balancer needs prod-b, prod-c, prod-d in its backend list"]);
  expect(said("b c d", "b c e@d")).toEqual([
    "Your load balancer needs prod-e in its backend list, and no longer needs prod-d",
  ]);
  expect(said("b c d", "b")).toEqual(["Your load balancer no longer needs prod-c, prod-d"]);
  expect(said("b c d", "b! c d")).toEqual([]);
  const [grows, shrinks] = [planChange(cluster("b"), cluster("b c d")), planChange(cluster("b c d"), cluster("b"))];
  expect([...grows.diagnostics, ...shrinks.diagnostics].filter(({ code }) => code === "Q096")).toMatchObject([
    { severity: "warning", remedy: expect.stringContaining("before you apply") },
    { severity: "warning", remedy: expect.stringContaining("after the apply") },
  ]);
});
