import { expect, test } from "@jest/globals";
import { liveCloud } from "../../../src/adapters/live-cloud.ts";
import { desiredControlPlane, refusingBalancers } from "../../../src/constructs/desired.ts";
import type { Endpoints } from "../../../src/google/endpoints.ts";
import { GoogleError } from "../../../src/google/google-error.ts";
import type { Plan } from "../../../src/plan/plan.ts";
import type { Deletion } from "../../../src/plan/request.ts";
import { judge } from "../../../src/probe/gate.ts";
import type { View } from "../../../src/probe/view.ts";
import type { Snapshot } from "../../../src/probe/watch.ts";
import { type Proposal, propose } from "../../../src/propose/propose.ts";
import { leftLines } from "../../../src/report/phrase/left-phrase.ts";
import { planRisks } from "../../../src/report/phrase/risk.ts";
import { statusReport } from "../../../src/topology/status-report.ts";
import { findMade } from "../../../src/workflow/deletion/find-made.ts";
import { specOf } from "../../kit/cluster/cluster-fixture.ts";

const plain = specOf("b c d");
const spec = { ...plain, addons: { ...plain.addons, cloudControllerManager: true } };
const cluster = desiredControlPlane(spec);
const [region, zone] = ["regions/europe-west1", "zones/europe-west1-b"];
const [a1, a2] = [`a${"1".repeat(31)}`, `a${"2".repeat(31)}`];
const link = (path: string) => `https://www.googleapis.com/compute/v1/projects/acme/${path}`;

/** Resources by their paths. */
type Project = Readonly<Record<string, object>>;

const external = (of = "prod"): Project => ({
  [`${region}/forwardingRules/${a1}`]: { description: '{"kubernetes.io/service-name":"shop/web"}' },
  [`${region}/addresses/${a1}`]: {},
  [`${region}/targetPools/${a1}`]: {
    instances: [link(`${zone}/instances/${of}-general-b-x1y2`)],
    healthChecks: [link(`global/httpHealthChecks/${a1}`)],
  },
  [`global/firewalls/k8s-fw-${a1}`]: { targetTags: [`${of}-worker`] },
});
const internal = (of = "prod"): Project => ({
  [`${region}/forwardingRules/${a2}`]: { backendService: link(`${region}/backendServices/k8s-${of}-internal-tcp`) },
  [`${region}/backendServices/k8s-${of}-internal-tcp`]: {
    backends: [{ group: link(`${zone}/instanceGroups/k8s-ig--${of}`) }],
    healthChecks: [link(`global/healthChecks/k8s-${of}-node`)],
  },
  [`${zone}/instanceGroups/k8s-ig--${of}`]: {},
  [`global/firewalls/k8s-${of}-node-hc`]: { targetTags: [`${of}-worker`] },
});
const disk = (name: string, more = {}): Project => ({
  [`${zone}/disks/${name}`]: { labels: { "quorate-volume-of": "prod" }, sizeGb: "10", type: "pd-ssd", ...more },
});

/** Answers with one item on each page. */
function cloudWith(project: Project, refused = "") {
  const send = async (url: string) => {
    const [list = "", page = "0"] = url.split("?pageToken=");
    if (list.endsWith(`/${refused}`)) throw new GoogleError(403, "GET", url, `Required 'compute.${refused}.list'`);
    const [item, next] = Object.entries(project)
      .map(([path, fields]) => ({ name: path.split("/").at(-1), selfLink: link(path), ...fields }))
      .filter(({ selfLink }) => selfLink.startsWith(list))
      .slice(Number(page));
    return {
      text: JSON.stringify({ items: item && [item], nextPageToken: next && `${Number(page) + 1}` }),
      generation: null,
    };
  };
  return liveCloud("acme", { send }, { compute: "https://www.googleapis.com/compute/v1/" } as Endpoints);
}
const found = (project: Project, refused = "") => findMade(spec, ["europe-west1-b"], cloudWith(project, refused));

function reporting(...reports: object[]): Snapshot {
  const etcd = { memberId: null, role: "leader", voters: [], learners: [], alarms: [] };
  const well = {
    ...etcd,
    drained: false,
    apiReady: true,
    granted: ["cloud-controller-manager"],
    balancers: null,
    sequence: 1,
  };
  const read = reports.map((each, at) => statusReport.parse({ name: `prod-${"bcd"[at]}`, ...well, ...each }));
  return new Map(read.map((report) => [report.name, report]));
}

async function planned(project: Project, asked: Partial<Deletion> = {}, more: Partial<Proposal> = {}): Promise<Plan> {
  const request = { kind: "delete-cluster", ...asked } as const;
  return propose({
    spec,
    observed: cluster,
    basis: "verified",
    request,
    snapshot: reporting({}),
    made: await found(project),
    ...more,
  });
}
const kinds = ({ steps }: Plan) => steps.map(({ kind }) => kind);
const said = ({ diagnostics }: Plan) => diagnostics.map(({ code, message }) => `${code} ${message}`).join("\n");

test("A4: load balancers go first, volumes last, and no other add-on is waited for", async () => {
  const plan = await planned({ ...external(), ...disk("pvc-1") }, { withVolumes: true });
  expect(kinds(plan)).toEqual(["delete-balancers", "update-settings", "delete-cluster", "delete-volumes"]);
  expect(plan.steps[0]?.title).toContain("shop/web");
  expect(plan.steps[3]?.title).toBe("Delete 1 volume with its data");
  expect(plan.steps.map(({ endpoint }) => endpoint.interruption)).toEqual(["none", "none", "outage", "none"]);
  expect(plan.steps.flatMap(({ gates }) => gates)).toMatchObject([{ when: "after", check: "balancers-gone" }]);
  expect(said(plan)).toBe("");
});

test("R11: after all replicas were told, a deletion waits again, and an apply takes it back", async () => {
  const observed = refusingBalancers(cluster);
  expect((await planned({}, {}, { observed })).steps[0]).toMatchObject({
    changes: [],
    gates: [{ check: "balancers-gone" }],
  });
  const back = propose({ spec, observed, basis: "state" });
  expect(back.steps).toMatchObject([{ title: "Let Services have load balancers again", after: cluster }]);
  expect(planRisks(back)).toEqual([]);
});

test.each<[string, Partial<Proposal>, Partial<Deletion>]>([
  ["no API server is ready", { snapshot: reporting({ apiReady: false }) }, {}],
  ["cloud-controller-manager is off", { snapshot: reporting({ granted: [] }) }, {}],
  ["cloud-controller-manager is off", { observed: desiredControlPlane(plain) }, {}],
  ["the replicas run an earlier release", { snapshot: reporting({ balancers: undefined }) }, {}],
  ["the cluster is gone", { observed: null }, {}],
  ["--keep-balancers", {}, { keepBalancers: true }],
])("Q131: a deletion waits for nothing, and says what it leaves: %s", async (why, more, asked) => {
  const plan = await planned(external(), asked, more);
  expect(kinds(plan).filter((kind) => kind !== "update-settings")).toEqual(["delete-cluster"]);
  expect(said(plan)).toMatch(new RegExp(`^Q131 .*: shop/web, because ${why}`));
});

test("R8: plan and digest name each volume that goes; without the option none does (Q130)", async () => {
  const [kept, none] = [await planned(disk("pvc-1")), await planned({})];
  expect(kept.digest).toBe(none.digest);
  expect(said(kept)).toMatch(/^Q130 .*: pvc-1 \(10 GB pd-ssd in europe-west1-b\)$/);
  const one = await planned(disk("pvc-1"), { withVolumes: true });
  expect(one.digest).not.toBe((await planned(disk("pvc-2"), { withVolumes: true })).digest);
  expect(planRisks(one).at(-1)?.text).toContain("pvc-1");
});

test("Q134: a volume that an instance of another cluster uses is kept", async () => {
  const disks = {
    ...disk("pvc-1", { users: ["prod-general-b-x1y2"] }),
    ...disk("pvc-2", { users: ["prod-eu-general-b-x1y2"] }),
  };
  const plan = await planned(disks, { withVolumes: true }, { observed: null });
  expect(plan.steps.at(-1)?.changes).toMatchObject([{ before: { name: "pvc-1" } }]);
  expect(said(plan)).toMatch(/^Q134 .*pvc-2.* on prod-eu-general-b-x1y2$/);
});

test("Q132, Q133: a list that is refused is said, and refuses only the deletion of volumes", async () => {
  const made = await found({}, "disks");
  expect(said(await planned({}, {}, { made }))).toMatch(/^Q132 .*compute.disks.list/);
  expect(leftLines(made).at(-1)).toContain("compute.disks.list");
  expect(await planned({}, { withVolumes: true }, { made })).toMatchObject({
    steps: [],
    diagnostics: [{ code: "Q133" }],
  });
  expect(leftLines(await findMade(spec, undefined, cloudWith({}))).at(-1)).toContain("compute.regions.get");
});

test("A4: the commands delete each part before what it refers to", async () => {
  const lines = leftLines(await found({ ...external(), ...internal() }));
  expect(lines.slice(1).map((line) => line.replace(/^ {2}gcloud compute | --project=acme| --quiet$/g, ""))).toEqual([
    `forwarding-rules delete ${a1} --region=europe-west1`,
    `forwarding-rules delete ${a2} --region=europe-west1`,
    `addresses delete ${a1} --region=europe-west1`,
    `target-pools delete ${a1} --region=europe-west1`,
    "backend-services delete k8s-prod-internal-tcp --region=europe-west1",
    "health-checks delete k8s-prod-node --global",
    `http-health-checks delete ${a1}`,
    "instance-groups unmanaged delete k8s-ig--prod --zone=europe-west1-b",
    `firewall-rules delete k8s-fw-${a1}`,
    "firewall-rules delete k8s-prod-node-hc",
  ]);
});

test.each(["firewalls", "targetPools"])("A4: a forwarding rule is found without %s", async (refused) => {
  expect((await found(external(), refused)).balancers[0]).toMatchObject({ collection: "forwardingRules", name: a1 });
});

test("A4: nothing of another cluster or of Terraform is named, and no description reaches a shell", async () => {
  const others = {
    ...external("prod-eu"),
    ...internal("prod-internal"),
    ...disk("pvc-1", { labels: { "quorate-volume-of": "prod-eu" } }),
    "global/firewalls/prod-workers": { targetTags: ["prod-worker"] },
  };
  expect(leftLines(await found(others))).toEqual([]);
  const claim = {
    "kubernetes.io/created-for/pvc/namespace": "shop",
    "kubernetes.io/created-for/pvc/name": "db\nreboot",
  };
  expect(leftLines(await found(disk("pvc-1", { description: JSON.stringify(claim) }))).join()).not.toContain("reboot");
});

test.each<[object[], string | undefined]>([
  [[], "no replica reporting yet"],
  [[{ balancers: [] }, { balancers: null }], "waiting for prod-c to block new load balancers"],
  [[{ balancers: [] }, { balancers: ["shop/web"] }], "not deleted yet: shop/web"],
  [[{ balancers: [] }, { apiReady: false }], undefined],
])("A4: the gate, where replicas say %j: %s", (reports, reason) => {
  const view: Partial<View> = { servers: ["prod-b", "prod-c"], snapshot: reporting(...reports) };
  expect(judge({ when: "after", check: "balancers-gone", subject: "prod" }, view as View)).toBe(reason);
});

test("an unused address of a Service is named, although nothing shows whose it is", async () => {
  const addresses = { [a1]: "RESERVED", [a2]: "IN_USE", office: "RESERVED" };
  const project = Object.entries(addresses).map(([name, status]) => [`${region}/addresses/${name}`, { status }]);
  expect(leftLines(await found(Object.fromEntries(project)))).toEqual([
    expect.stringContaining("or by another one"),
    expect.stringContaining(`addresses delete ${a1}`),
  ]);
});

test("an unused address that is known to be the cluster's is named once", async () => {
  const unused = Object.fromEntries([a1, a2].map((name) => [`${region}/addresses/${name}`, { status: "RESERVED" }]));
  expect((await found({ ...external(), ...unused })).strays).toMatchObject([{ name: a2 }]);
});

test("R8: volumes are named by their claims, in one order however the API lists them", async () => {
  const claim = { "kubernetes.io/created-for/pvc/namespace": "shop", "kubernetes.io/created-for/pvc/name": "db" };
  const disks = { ...disk("pvc-2"), ...disk("pvc-1", { description: JSON.stringify(claim) }), ...disk("pvc-3") };
  const last = (await planned(disks, { withVolumes: true })).steps.at(-1);
  expect(last?.title).toBe("Delete 3 volumes with their data");
  expect(last?.changes.map(({ before }) => before)).toMatchObject([
    { description: "shop/db (pvc-1, 10 GB pd-ssd in europe-west1-b)" },
    { name: "pvc-2" },
    { name: "pvc-3" },
  ]);
});

test.each<[string, object]>([
  [`${region}/backendServices/${a2}`, { backends: [{ group: link(`${zone}/instanceGroups/k8s-ig--prod`) }] }],
  [`${region}/targetPools/${a1}`, { healthChecks: [link("global/httpHealthChecks/k8s-prod-node")] }],
  ["global/firewalls/k8s-prod-node-http-hc", { targetTags: ["prod-worker"] }],
])("A4: %s is found where nothing else is left, and goes by its own name", async (path, fields) => {
  expect(leftLines(await found({ [path]: fields }))[0]).toContain(path.split("/").at(-1));
});

test("A4: no command is made of a link that GCE would not write", async () => {
  const selfLink = (path: string) => link(`${path}/a;reboot`);
  const strange = {
    ...disk("pvc-1", { selfLink: selfLink(`${zone}/disks`) }),
    [`global/firewalls/k8s-fw-${a1}`]: { targetTags: ["prod-worker"], selfLink: selfLink("global/firewalls") },
  };
  expect(leftLines(await found(strange))).toEqual([]);
});
