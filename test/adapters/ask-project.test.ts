import { readFileSync } from "node:fs";
import { afterEach, describe, expect, test } from "@jest/globals";
import { askProject } from "../../src/adapters/ask-project.ts";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { examine } from "../../src/doctor/examine.ts";
import { bucketPermissions, projectPermissions } from "../../src/doctor/permissions.ts";
import type { Subject } from "../../src/doctor/subject.ts";
import { googleClient } from "../../src/google/client.ts";
import { endpoints } from "../../src/google/endpoints.ts";
import { type LocalCloudOptions, startLocalCloud } from "../../src/local-cloud/local-cloud.ts";
import { specOf } from "../kit/cluster/cluster-fixture.ts";
import { Client } from "../kit/local-cloud/client.ts";

const subject: Subject = { spec: specOf("b c d"), file: "prod.yaml", role: "apply", workflow: false };
const project = "/v1/projects/acme-prod";

let client: Client | undefined;
afterEach(() => client?.cloud.stop());

/** A local cloud, and what is not well there; whether this machine has Terraform is another matter. */
async function start(options: LocalCloudOptions = {}) {
  client = new Client(await startLocalCloud(options));
  const env = client.cloud.environment();
  const look = async (wanted = subject) => {
    const answers = await askProject(wanted, googleClient(env), endpoints(env), env);
    return examine(wanted, answers).filter((finding) => finding.state !== "ok" && finding.subject !== "Terraform");
  };
  return { client, look };
}

describe("D12: a project of the local cloud", () => {
  test("that is new lacks what a new one at Google lacks; what the commands do mends it", async () => {
    const { client, look } = await start({ newProjects: true });
    const [apis, bucket, later] = await look();
    expect([apis, bucket, later]).toMatchObject([
      { state: "missing", subject: "APIs" },
      { state: "missing", subject: "bucket", says: "gs://acme-quorate does not exist" },
      { state: "unknown", subject: expect.stringContaining("permissions") },
    ]);
    // What gcloud calls for the commands that are printed.
    const [, names = ""] = /^gcloud services enable (.*) --project=acme-prod$/.exec(apis?.commands[0] ?? "") ?? [];
    await client.create(`${project}/services:batchEnable`, { serviceIds: names.split(" ") });
    const uniform = { iamConfiguration: { uniformBucketLevelAccess: { enabled: true } } };
    await client.create("/storage/v1/b?project=acme-prod", { name: "acme-quorate", ...uniform });
    const [, lifecycle = ""] = /printf %s '(.*)'/.exec(bucket?.commands[1] ?? "") ?? [];
    const settings = { versioning: { enabled: true }, lifecycle: JSON.parse(lifecycle) };
    await client.call("PATCH", "/storage/v1/b/acme-quorate", settings);
    expect(await look()).toEqual([]);
  });

  test("that is set up lacks nothing, and looking changes nothing", async () => {
    const { client, look } = await start();
    expect(await look()).toEqual([]);
    expect(client.cloud.journal()).toEqual([]);
  });

  test("has the quota for the README's cluster, even if it is new", async () => {
    const { client, look } = await start({ newProjects: true });
    const serviceIds = ["compute", "secretmanager", "iam"].map((api) => `${api}.googleapis.com`);
    await client.call("POST", "/v1/projects/acme-prod/services:batchEnable", { serviceIds });
    const file = "examples/whole-cluster.yaml";
    const { spec } = parseClusterFile(readFileSync(file, "utf8"), file);
    if (spec === undefined) throw new Error(`${file} is invalid`);
    const lacks = async (diskSizeGb?: number) => {
      const workers = spec.workers.map((pool) => ({ ...pool, ...(diskSizeGb && { diskSizeGb }) }));
      const findings = await look({ ...subject, spec: { ...spec, workers } });
      return findings.map((each) => each.subject).filter((about) => /quota/i.test(about));
    };
    expect(await lacks()).toEqual([]);
    expect(await lacks(100)).toHaveLength(1);
  });

  test("names the permissions that the caller lacks", async () => {
    const all = [
      ...projectPermissions("apply"),
      ...bucketPermissions("apply"),
      "orgpolicy.policy.get",
      "storage.buckets.get",
    ];
    const lacking = ["compute.instances.create", "storage.objects.delete"];
    const { look } = await start({ identities: { local: all.filter((each) => !lacking.includes(each)) } });
    expect(await look()).toMatchObject([
      { subject: "permissions on the project", says: expect.stringContaining("compute.instances.create") },
      { subject: "permissions on the bucket", says: expect.stringContaining("storage.objects.delete") },
    ]);
    expect(await look({ ...subject, role: "plan", workflow: true })).toEqual([]);
  });

  test("D1: shows the NAT and the organization policy that are in the way", async () => {
    const { client, look } = await start();
    const nats = [{ name: "theirs", sourceSubnetworkIpRangesToNat: "ALL_SUBNETWORKS_ALL_IP_RANGES" }];
    const router = { name: "theirs", network: "global/networks/default", nats };
    await client.create("/compute/v1/projects/acme-prod/regions/europe-west1/routers", router);
    const constraint = "constraints/compute.disableGuestAttributesAccess";
    await client.create(`${project}:setOrgPolicy`, { policy: { constraint, booleanPolicy: { enforced: true } } });
    expect((await look()).map((finding) => finding.subject)).toEqual(["NAT", "organization policy"]);
  });

  test("knows no zone and no machine type of a region that does not exist", async () => {
    const { look } = await start();
    const elsewhere = { ...subject, spec: { ...subject.spec, region: "europe-west99" } };
    expect((await look(elsewhere)).map(({ state, subject }) => `${state} ${subject}`)).toContain("missing region");
  });

  test("says in Google's words what may not be asked", async () => {
    const { client, look } = await start();
    client.cloud.inject({ kind: "permission-denied", path: "getEffectiveOrgPolicy", count: 0 });
    expect(await look()).toMatchObject([
      {
        state: "unknown",
        subject: "organization policies",
        says: expect.stringMatching(/^could not be checked: .*403/),
      },
    ]);
  });

  test("is not judged with credentials that are not valid", async () => {
    const { client } = await start();
    const env = { ...client.cloud.environment(), GOOGLE_OAUTH_ACCESS_TOKEN: "wrong" };
    await expect(askProject(subject, googleClient(env), endpoints(env), env)).rejects.toMatchObject({ status: 401 });
  });
});
