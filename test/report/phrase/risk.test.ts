import { describe, expect, test } from "@jest/globals";
import type { ClusterSpec } from "../../../src/cluster/cluster-spec.ts";
import { apiServer } from "../../../src/cluster/file/api-server/api-server.ts";
import { desiredControlPlane } from "../../../src/constructs/desired.ts";
import type { Plan } from "../../../src/plan/plan.ts";
import type { ChangeRequest } from "../../../src/plan/request.ts";
import type { ResourceChange } from "../../../src/plan/resource-change.ts";
import { propose } from "../../../src/propose/propose.ts";
import { headlineOf, planRisks, verdictOf } from "../../../src/report/phrase/risk.ts";
import type { RiskKind } from "../../../src/report/risk/kind.ts";
import type { Topology } from "../../../src/topology/topology.ts";
import { staff } from "../../kit/cluster/api-server-fixture.ts";
import { chartSpec, withCharts } from "../../kit/cluster/chart-fixture.ts";
import { poolSpec, specOf } from "../../kit/cluster/cluster-fixture.ts";

const three = specOf("b c d");
const withInternalAddress: ClusterSpec = {
  ...three,
  endpoint: { ...(three.endpoint as Extract<ClusterSpec["endpoint"], { kind: "external" }>), internalAddress: true },
};
const offices = ["203.0.113.0/24", "198.51.100.0/24"];

/** What brings a cluster at rest to what another spec asks for. */
function change(
  from: ClusterSpec | null,
  to: ClusterSpec,
  more: { request?: ChangeRequest; drift?: ResourceChange[] } = {},
) {
  return propose({ spec: to, observed: from && desiredControlPlane(from), basis: "state", ...more });
}

function allowing(allowedCidrs: readonly string[], spec = three): ClusterSpec {
  return { ...spec, endpoint: { ...spec.endpoint, allowedCidrs } };
}

function withNodes(size: number, more: Parameters<typeof poolSpec>[1] = {}): ClusterSpec {
  return { ...three, workers: [poolSpec("general", { zones: ["europe-west1-b"], size, ...more })] };
}

function withOptions(options: object): ClusterSpec {
  return { ...three, controlPlane: { ...three.controlPlane, apiServer: apiServer.schema.parse(options) } };
}

function earlier(topology: Topology): Topology {
  return { ...topology, outdated: ["openToOthers"] };
}

const drift: ResourceChange = {
  address: "google_compute_firewall.etcd_peers",
  actions: ["update"],
  before: { priority: 65000 },
  after: { priority: 1000 },
  afterUnknown: {},
};

/** A plan with each risk, and what a reviewer reads of it. */
const cases = {
  deletion: [
    () => change(three, three, { request: { kind: "delete-cluster" } }),
    "danger: Deletes the cluster and its data: prod-b, prod-c, prod-d, boot disks and the IP",
  ],
  outage: [
    () => {
      const bigger = specOf("b!");
      return change(specOf("b"), { ...bigger, controlPlane: { ...bigger.controlPlane, acceptOutage: true } });
    },
    "danger: Outage in step 1: etcd has no quorum while prod-b restarts",
  ],
  exposure: [
    () => change(three, allowing(["0.0.0.0/1", "128.0.0.0/1"])),
    "danger: Opens the API to 0.0.0.0/1, 128.0.0.0/1 (was 203.0.113.0/24)",
  ],
  availability: [
    () => change(three, specOf("b")),
    "danger: Loses high availability: the API stops if the only replica fails",
  ],
  refusal: [
    () => change(specOf("b c"), { ...specOf("b c"), region: "asia-east1" }, { drift: [drift] }),
    "danger: This plan only reverts changes made outside Quorate. The other changes are refused: spec.region cannot change on an existing cluster (it is europe-west1, the file says asia-east1)",
  ],
  lostChart: [
    () => change(withCharts(three, chartSpec()), three),
    "danger: Removes chart shop from web, which can delete its volumes and data",
  ],
  interruption: [
    () => change(specOf("b"), three),
    "caution: Brief interruption in step 4: the endpoint's IP moves; connections break, and new ones fail for an estimated 20 to 60 s",
  ],
  redundancy: [
    () => change(specOf("b c d e@b f@c"), three),
    "caution: Less redundancy: 1 replica may fail, instead of 2",
  ],
  twoVoters: [
    () => change(three, three, { request: { kind: "replace", replica: "prod-d" } }),
    "caution: etcd has two voters from the end of step 3 to the end of step 5: it stops if one of them fails",
  ],
  access: [() => change(three, allowing(offices)), "caution: Lets 198.51.100.0/24 reach the API (was 203.0.113.0/24)"],
  address: [
    () => change(withInternalAddress, three),
    "danger: Deletes the API's internal address: clients and nodes that use it lose the API",
  ],
  addOn: [
    () => change({ ...three, addons: { ...three.addons, network: "flannel" } }, three),
    "danger: Removes coredns, flannel, which pods may need",
  ],
  nodes: [
    () => change(withNodes(5), withNodes(3)),
    "caution: Deletes 2 of the 5 nodes of pool general without draining them: their pods have 45 s to terminate",
  ],
  workloads: [() => change(withNodes(3), three), "danger: Leaves no worker node: all workloads stop"],
  placement: [
    () => change(withNodes(3, { labels: { tier: "web" } }), withNodes(3)),
    "caution: Leaves no node with the label tier=web: pods that need it cannot start",
  ],
  spot: [
    () => change(withNodes(3), withNodes(3, { spot: true })),
    "caution: Leaves only Spot VMs for pods without tolerations: Compute Engine may stop all of them at any time",
  ],
  capacity: [
    () => {
      const upTo = (max: number) => withNodes(0, { size: undefined, autoscale: { min: 0, max } });
      return change(upTo(5), upTo(3));
    },
    "caution: Lowers the capacity of workers: CPUs 20 → 12, memory 80 → 48 GB",
  ],
  volumes: [
    () => {
      const addons = { ...three.addons, persistentDisk: true };
      return change(
        { ...three, addons, workers: [poolSpec("web", { size: 3 })] },
        { ...three, addons, workers: [poolSpec("web", { size: 2 })] },
      );
    },
    "danger: Leaves no worker in europe-west1-d: pods whose volumes are only there cannot start",
  ],
  account: [
    () => change(three, { ...three, workers: [poolSpec("web", { serviceAccount: "web-nodes" })] }),
    "caution: Gives nodes all permissions of the service account web-nodes",
  ],
  chart: [
    () => change(three, withCharts(three, chartSpec())),
    "caution: Runs chart shop (oci://charts.example.com/shop 1.0.0) as cluster-admin",
  ],
  login: [
    () => change(withOptions({ authentication: { issuers: [staff] } }), three),
    "caution: Locks out the users of https://login.example.com",
  ],
  audit: [
    () => change(three, withOptions({ audit: { rules: [{ level: "None" }] } })),
    "caution: Changes what the audit log records",
  ],
  closing: [
    () => propose({ spec: three, observed: earlier(desiredControlPlane(three)), basis: "state" }),
    "caution: Step 1 blocks traffic to the replicas that only the network's default firewall rules allow",
  ],
  protection: [() => change(three, { ...three, deletionProtection: false }), "caution: Turns off deletion protection"],
  restart: [
    () => change(three, specOf("b! c! d!")),
    "caution: Restarts prod-b, prod-c, prod-d, one after another; meanwhile, no other may fail",
  ],
  drift: [() => change(three, three, { drift: [drift] }), "caution: Reverts changes made outside Quorate (step 1)"],
  data: [
    () => change(three, specOf("b c e")),
    "caution: Deletes the data disk of prod-d: the other members keep the same data",
  ],
} satisfies Record<RiskKind, readonly [plan: () => Plan, verdict: string]>;

describe("the verdict names every risk (R18)", () => {
  test.each(Object.entries(cases))("%s", (kind, [plan, verdict]) => {
    const { level, text, kind: worst } = verdictOf(plan());
    expect([worst, `${level}: ${text}`]).toEqual([kind, verdict]);
  });

  test("a pull request that shrinks, restarts and opens the API at once hides none of it", () => {
    const wanted = allowing(["0.0.0.0/1"], specOf("b! c! d!"));
    const plan = change(specOf("b c d e@b f@c"), { ...wanted, deletionProtection: false });
    expect(planRisks(plan).map(({ kind }) => kind)).toEqual([
      "exposure",
      "redundancy",
      "protection",
      "restart",
      "data",
    ]);
    expect(headlineOf(plan)).toBe(
      "shrink from 5 to 3 replicas (-prod-e, -prod-f); restart 3 replicas as e2-standard-8; let 0.0.0.0/1 reach the API; no longer let 203.0.113.0/24 reach the API; turn off deletion protection of prod-b, prod-c, prod-d, with less redundancy",
    );
  });
});

describe("a plan without a risk says why it is safe", () => {
  test.each<[string, () => Plan, string]>([
    [
      "more replicas",
      () => change(three, specOf("b c d e@b f@c")),
      "Safe: no interruption, survives the loss of any one zone except during steps 1 to 3",
    ],
    [
      "fewer clients",
      () => change(allowing(offices), three),
      "Safe: no interruption, survives the loss of any one zone throughout",
    ],
    ["a new cluster", () => change(null, three), "New cluster: it survives the loss of any one zone"],
    [
      "a new cluster of one replica",
      () => change(null, specOf("b")),
      "New cluster without high availability: the API stops if the only replica fails",
    ],
    ["nothing to do", () => change(three, three), "No changes: Terraform's stored state matches the cluster file"],
  ])("%s", (_, plan, text) => expect(verdictOf(plan())).toEqual({ level: "good", text }));

  test("a refused change is no risk: nothing can be applied", () => {
    const plan = change(three, { ...three, region: "asia-east1" });
    expect(planRisks(plan)).toEqual([]);
    expect(verdictOf(plan)).toEqual({ level: "danger", text: "Refused: nothing can be applied" });
  });
});

test("B2: the internet does not reach an internal endpoint, whatever the firewall lets in", () => {
  const internal = (allowedCidrs: readonly string[]): ClusterSpec => ({
    ...three,
    endpoint: { kind: "internal", globalAccess: false, port: 6443, allowedCidrs: [...allowedCidrs], extraSans: [] },
  });
  expect(verdictOf(change(internal(["10.0.0.0/8"]), internal(["0.0.0.0/0"])))).toMatchObject({
    level: "caution",
    text: "Lets 0.0.0.0/0 reach the API (was 10.0.0.0/8)",
  });
  expect(planRisks(change(null, internal(["0.0.0.0/0"])))).toEqual([]);
});
