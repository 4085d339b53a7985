import { afterEach, describe, expect, test } from "@jest/globals";
import { askProject } from "../../src/adapters/ask-project.ts";
import { liveCloud } from "../../src/adapters/live-cloud.ts";
import type { ClusterSpec } from "../../src/cluster/cluster-spec.ts";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { desiredControlPlane } from "../../src/constructs/desired.ts";
import { examine } from "../../src/doctor/examine.ts";
import { projectPermissions } from "../../src/doctor/permissions.ts";
import { googleClient } from "../../src/google/client.ts";
import { endpoints } from "../../src/google/endpoints.ts";
import { type LocalCloudOptions, startLocalCloud } from "../../src/local-cloud/local-cloud.ts";
import type { ChangeRequest } from "../../src/plan/request.ts";
import { proposeWithinProject } from "../../src/workflow/refusals/project-limits.ts";
import { validFileOver } from "../kit/cluster/valid-file.ts";
import { Client, instanceBody } from "../kit/local-cloud/client.ts";

const specWith = (part: string) =>
  parseClusterFile(validFileOver("spec: { addons: { network: flannel } }", `spec: { ${part} }`), "prod.yaml")
    .spec as ClusterSpec;
/** The local cloud's 256 CPUs hold three replicas and seven of these nodes. */
const pool = (keys: string, type = "e2-standard-32") =>
  specWith(`workers: [{ name: big, zones: [europe-west1-b], machineType: ${type}, ${keys} }]`);

let client: Client | undefined;
afterEach(() => client?.cloud.stop());

async function start(options: LocalCloudOptions = {}) {
  const local = new Client(await startLocalCloud(options));
  client = local;
  const env = local.cloud.environment();
  const [google, urls] = [googleClient(env), endpoints(env)];
  const create = (name: string, zone: string, type: string, labels: object) =>
    local.create(
      `/compute/v1/projects/acme-prod/zones/europe-west1-${zone}/instances`,
      instanceBody(name, {
        machineType: `zones/europe-west1-${zone}/machineTypes/${type}`,
        labels: { "quorate-cluster": "prod", ...labels },
      }),
    );
  return {
    local,
    /** Creates the instances of three replicas and so many nodes. */
    running: async (nodes: number, name = "big") => {
      for (const zone of "bcd") await create(`prod-${zone}`, zone, "e2-standard-4", {});
      for (let at = 0; at < nodes; at++) await create(`node-${at}`, "b", "e2-standard-32", { "quorate-pool": name });
    },
    doctor: async (spec: ClusterSpec) => {
      const subject = { spec, file: "prod.yaml", role: "apply", workflow: false } as const;
      const findings = examine(subject, await askProject(subject, google, urls, env));
      return findings.map(({ state, subject, says }) => `${state} ${subject}: ${says}`).join("\n");
    },
    plan: async (from: ClusterSpec | null, spec: ClusterSpec, request?: ChangeRequest) => {
      const proposal = { spec, observed: from && desiredControlPlane(from), basis: "verified", request } as const;
      const { steps, diagnostics } = await proposeWithinProject(proposal, liveCloud("acme-prod", google, urls));
      const said = diagnostics.filter(({ code }) => code > "Q100").map(({ code, message }) => `${code} ${message}`);
      return [steps.length > 0 ? "planned" : "no steps", ...said].join("\n");
    },
  };
}

describe("doctor", () => {
  test("counts the CPUs of pools", async () => {
    const { doctor } = await start();
    expect(await doctor(pool("size: 9"))).toContain("CPUS in europe-west1: 300 are needed");
  });

  test("counts the nodes that an existing cluster lacks, also of a pool that was replaced", async () => {
    const { doctor, running } = await start();
    await running(6, "big-2");
    expect(await doctor(pool("size: 7"))).toContain("ok quotas");
    expect(await doctor(pool("size: 8"))).toContain("CPUS in europe-west1: 64 are needed, and 52 of 256 are free");
  });

  test("shows no room that it could not count", async () => {
    const { doctor, local } = await start();
    const typo = await doctor(pool("size: 1", "e2-standart-8"));
    local.cloud.inject({ kind: "permission-denied", path: "machineTypes/e2-standard-32", count: 0 });
    const denied = await doctor(pool("size: 1"));
    expect(typo).toContain("missing machine types: there is no e2-standart-8 in europe-west1-b");
    expect(denied).toContain("unknown machine types");
    expect(typo + denied + (await doctor(pool("size: 1", "g2-standard-4")))).not.toContain("ok quotas");
  });
});

describe("a verified plan of a new cluster", () => {
  test.each([
    ["fits", pool("size: 7"), /^planned$/],
    ["exceeds a quota", pool("size: 9"), /^no steps\nQ107 .*300 are needed/],
    ["has a misspelt machine type", pool("size: 1", "e2-standart-8"), /^no steps\nQ107 .*no e2-standart-8/],
    ["overlaps the subnetwork", specWith("network: { podCidr: 10.132.0.0/21 }"), /^no steps\nQ107 .*10.132.0.0\/20/],
    ["lacks its subnetwork", specWith("network: { subnetwork: other }"), /^no steps\nQ107 .*other does not exist/],
    ["has no NAT to use", specWith("network: { egress: existingNat }"), /^planned\nQ108 /],
  ])("that %s", async (_, spec, expected) => {
    const { plan } = await start({ identities: { local: projectPermissions("plan") } });
    expect(await plan(null, spec)).toMatch(expected);
  });

  test("warns of what it may not ask, and goes on", async () => {
    const { plan } = await start({ identities: { local: [] } });
    const said = await plan(null, pool("size: 9"));
    expect(said.match(/^planned|Q10\d [^:]*/gm)).toEqual([
      "planned",
      ...["network", "machine types", "quotas"].map((subject) => `Q108 Not checked (${subject})`),
    ]);
  });

  test("warns if Google does not answer", async () => {
    const { plan, local } = await start();
    await local.cloud.stop();
    client = undefined;
    expect(await plan(null, pool("size: 1"))).toMatch(/^planned\nQ108 Not checked/);
  });

  test("has no limit on a local cloud without quotas", async () => {
    const { plan } = await start({ unlimitedQuotas: true });
    expect(await plan(null, pool("size: 100"))).toBe("planned");
  });
});

describe("a verified plan of an existing cluster", () => {
  test("counts old and new pools together", async () => {
    const { plan, running } = await start();
    await running(4);
    expect(await plan(pool("size: 4"), pool("size: 7"))).toBe("planned");
    expect(await plan(pool("size: 4"), pool("size: 4, labels: { a: b }"))).toMatch(/^no steps\nQ107 .*128 are needed/);
  });

  test("does not count nodes twice that the autoscaler or an interrupted run has made", async () => {
    const { plan, running } = await start();
    await running(7);
    expect(await plan(pool("autoscale: { min: 1, max: 7 }"), pool("autoscale: { min: 6, max: 7 }"))).toBe("planned");
    expect(await plan(specWith(""), pool("size: 7"))).toBe("planned");
  });

  test("over its quota can shrink, be repaired and be deleted", async () => {
    const { plan, running } = await start();
    await running(9);
    const [over, replace] = [pool("size: 12"), { kind: "replace", replica: "prod-b" } as const];
    expect(await plan(over, over)).toBe("no steps");
    expect(await plan(over, pool("size: 11"))).toBe("planned");
    expect(await plan(over, over, replace)).toMatch(/^planned/);
    expect(await plan(over, pool("size: 13"), replace)).toMatch(/^planned\nQ109 /);
    expect(await plan(over, over, { kind: "delete-cluster" })).toBe("planned");
  });

  test("stops no replica for a machine type that does not exist", async () => {
    const { plan, running } = await start();
    await running(0);
    expect(await plan(specWith(""), specWith("controlPlane: { machineType: e2-standard-6 }"))).toMatch(
      /^no steps\nQ107/,
    );
  });
});

test.each([
  ["e2-standart-8", {}, 400],
  ["g2-standard-4", {}, 400],
  ["g2-standard-4", { onHostMaintenance: "TERMINATE" }, 200],
])("the local cloud answers a template of %s with %j by %i", async (machineType, scheduling, status) => {
  const { local } = await start();
  const { name, ...properties } = Object(instanceBody("a", { machineType, scheduling }));
  const answer = await local.call("POST", "/compute/v1/projects/acme-prod/global/instanceTemplates", {
    name,
    properties,
  });
  expect(answer.status).toBe(status);
});
