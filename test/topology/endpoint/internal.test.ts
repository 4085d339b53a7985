import { expect, test } from "@jest/globals";
import { planChange } from "../../../src/change/plan-change.ts";
import { synth } from "../../../src/constructs/synth.ts";
import { desiredTopology } from "../../../src/topology/desired.ts";
import { observe } from "../../../src/topology/observe.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { applied } from "../../kit/cluster/applied.ts";
import {
  atRest,
  endpointOf,
  settings,
  specOf,
  startupScript,
  withEndpoint,
} from "../../kit/cluster/cluster-fixture.ts";
import { behindOwn, closable } from "../../kit/cluster/self-closing-fixture.ts";

const endpoint = {
  kind: "internal",
  globalAccess: true,
  port: 6443,
  allowedCidrs: ["10.0.0.0/8"],
  extraSans: [],
} as const;
const internal = (replicas: string) => desiredTopology(specOf(replicas, "whenReplicated", { endpoint }), startupScript);
const resources = (topology: Topology) => applied(synth(settings, topology));

test("B2: an internal endpoint never moves, from the creation of one replica to three and back", () => {
  let current: Topology | null = null;
  for (const replicas of ["b", "b c d", "b"]) {
    const { steps, diagnostics } = planChange(current, internal(replicas));
    expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
    expect(steps.length).toBeGreaterThan(0);
    for (const step of steps) {
      expect(step).toMatchObject({ endpoint: { interruption: "none" }, after: { endpoint: { kind: "internal" } } });
      expect(step.kind).not.toBe("move-address");
      if (step.after !== null) {
        expect(observe(resources(step.after))).toEqual({ kind: "cluster", topology: step.after });
      }
    }
    current = steps.at(-1)?.after ?? null;
    expect(current).toEqual(internal(replicas));
  }
});

test("B2: nothing of it is outside of the network", () => {
  const made = resources(internal("b c d"));
  const one = (type: string) =>
    made.find((each) => each.type === type && /^(api|endpoint)$/.test(each.name))?.attributes;
  expect(one("google_compute_address")).toMatchObject({ address_type: "INTERNAL", subnetwork: "default" });
  expect(one("google_compute_region_backend_service")).toMatchObject({ load_balancing_scheme: "INTERNAL" });
  expect(one("google_compute_forwarding_rule")).toMatchObject({
    load_balancing_scheme: "INTERNAL",
    subnetwork: "default",
    allow_global_access: true,
  });
  const instances = made.filter(({ type }) => type === "google_compute_instance");
  expect(instances).toHaveLength(3);
  expect(JSON.stringify(instances)).not.toContain("nat_ip");
});

test("B2: whatever is left of its load balancer, that is built again, and no replica is to hold the IP (R5)", () => {
  const target = internal("b c d");
  const whole = endpointOf(target);
  for (const backends of [[], ["prod-b"], whole.backends]) {
    for (const backendService of [null, { zones: [] }, whole.backendService]) {
      for (const healthCheck of backendService === null ? [false, true] : [true]) {
        for (const address of [{ on: "none" }, whole.address] as const) {
          if (address.on === "loadBalancer" && backendService === null) continue;
          const torn = withEndpoint(target, { backends, backendService, healthCheck, address });
          const { steps, diagnostics } = planChange(torn, target);
          expect(diagnostics).toEqual([]);
          expect(steps.at(-1)?.after ?? torn).toEqual(target);
          for (const { after } of steps) expect(endpointOf(after).address.on).not.toBe("replica");
        }
      }
    }
  }
});

test("from each kind of endpoint to each other, the kind is refused, and nothing that follows from it (Q050)", () => {
  const kinds = {
    external: atRest("b c d"),
    internal: internal("b c d"),
    unmanaged: behindOwn("b c d"),
    virtualIp: closable("virtualIp", "b c d"),
  };
  for (const [was, before] of Object.entries(kinds)) {
    for (const [is, after] of Object.entries(kinds)) {
      const { steps, diagnostics } = planChange(before, after);
      const message = `spec.endpoint.kind cannot change on an existing cluster (it is ${was}, the file says ${is})`;
      expect(steps).toEqual([]);
      expect(diagnostics.map(({ code, message }) => [code, message])).toEqual(was === is ? [] : [["Q050", message]]);
    }
  }
});
