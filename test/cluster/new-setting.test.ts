import { describe, expect, test } from "@jest/globals";
import { parseDocument } from "yaml";
import { planChange } from "../../src/change/plan-change.ts";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { synth } from "../../src/constructs/synth.ts";
import { desiredTopology } from "../../src/topology/desired.ts";
import { logicalId, resourceType } from "../../src/topology/names.ts";
import { observe } from "../../src/topology/observe.ts";
import { type Resource, View } from "../../src/topology/resource.ts";
import type { Topology } from "../../src/topology/topology.ts";
import { applied } from "../kit/cluster/applied.ts";
import { settings, startupScript } from "../kit/cluster/cluster-fixture.ts";
import { clusterText } from "../kit/cluster/cluster-text.ts";

/** Values by their path below `spec`. */
type Values = Readonly<Record<string, unknown>>;

function topologyWith(values: Values): Topology {
  const document = parseDocument(clusterText({ name: "prod", zones: "b" }));
  for (const [path, value] of Object.entries(values)) document.setIn(["spec", ...path.split(".")], value);
  const { spec, diagnostics } = parseClusterFile(String(document), "cluster.yaml");
  if (spec === undefined) throw new Error(JSON.stringify(diagnostics));
  return desiredTopology(spec, startupScript);
}

const resourcesWith = (values: Values): Resource[] => applied(synth(settings, topologyWith(values)));

const pods = { "network.podCidr": "10.64.0.0/14" };
const services = { "network.serviceCidr": "10.112.0.0/16" };
const port = { "endpoint.port": 443 };
const names = { "endpoint.extraSans": ["api.example.com"] };
const ownNat = { "network.egress": "existingNat", "network.natIps": ["198.51.100.7"] };

describe.each<{ values: Values; outcome: readonly string[] }>([
  { values: pods, outcome: ["Q050"] },
  { values: services, outcome: ["Q050"] },
  { values: port, outcome: ["Q050"] },
  { values: names, outcome: ["update-settings"] },
  { values: ownNat, outcome: ["update-settings"] },
])("the setting $values", ({ values, outcome }) => {
  test("is read back from Terraform's state", () => {
    expect(topologyWith(values)).not.toEqual(topologyWith({}));
    expect(observe(resourcesWith(values))).toEqual({ kind: "cluster", topology: topologyWith(values) });
  });

  test(`leads to ${outcome} on a cluster that exists`, () => {
    const { steps, diagnostics } = planChange(topologyWith({}), topologyWith(values));
    const errors = diagnostics.filter(({ severity }) => severity === "error");
    expect([...steps.map(({ kind }) => kind), ...errors.map(({ code }) => code)]).toEqual(outcome);
  });
});

test("a NAT of one's own replaces the cluster's, and the firewall admits its addresses", () => {
  const view = new View(resourcesWith(ownNat));
  expect(view.ofType(resourceType.routerNat)).toEqual([]);
  expect(view.get(resourceType.firewall, logicalId.apiInternal)?.texts("source_ranges")).toContain("198.51.100.7/32");
});
