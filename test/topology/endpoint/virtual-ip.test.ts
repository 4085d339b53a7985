import { expect, test } from "@jest/globals";
import { planChange } from "../../../src/change/plan-change.ts";
import { synth } from "../../../src/constructs/synth.ts";
import { observe } from "../../../src/topology/observe.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { applied } from "../../kit/cluster/applied.ts";
import { settings } from "../../kit/cluster/cluster-fixture.ts";
import { closable } from "../../kit/cluster/self-closing-fixture.ts";

const cluster = (replicas: string) => closable("virtualIp", replicas);
const resources = (topology: Topology) => applied(synth(settings, topology));

test("B2: with a virtual IP: from nothing to three replicas, to new machines, to one; only who closes may interrupt clients", () => {
  let current: Topology | null = null;
  for (const replicas of ["b", "b c d", "b! c! d!", "b!"]) {
    const { steps, diagnostics } = planChange(current, cluster(replicas));
    expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
    for (const { kind, endpoint, after } of steps) {
      expect([kind, endpoint.interruption]).toEqual([kind, kind === "drain-backend" ? "brief" : "none"]);
      if (after !== null) expect(observe(resources(after))).toEqual({ kind: "cluster", topology: after });
    }
    current = steps.at(-1)?.after ?? null;
    expect(current).toEqual(cluster(replicas));
  }
});

test("B2: replicas may pass the address on among themselves and nothing else, and Terraform leaves it where it is", () => {
  const made = resources(cluster("b c"));
  const rights = made.filter(({ type }) => type.endsWith("_iam_member") && !type.includes("secret"));
  expect(rights.map(({ type, name, attributes }) => [type, name, attributes["role"]]).sort()).toEqual([
    ["google_compute_instance_iam_member", "replica_prod-b", "projects/acme-prod/roles/quorateAddressMover"],
    ["google_compute_instance_iam_member", "replica_prod-c", "projects/acme-prod/roles/quorateAddressMover"],
    ["google_compute_subnetwork_iam_member", "api", "roles/compute.networkUser"],
  ]);
  const { resource } = synth(settings, cluster("b"));
  expect(resource?.["google_compute_instance"]?.["replica_prod-b"]).toMatchObject({
    lifecycle: { ignore_changes: expect.arrayContaining(["network_interface[0].alias_ip_range"]) },
  });
});
