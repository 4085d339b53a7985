import { expect, test } from "@jest/globals";
import { eachTest, instanceBody, region, zoneB } from "../../kit/local-cloud/client.ts";

// test/gcloud has the real gcloud make these calls. Here are the refusals.
const local = eachTest(() => ({ newProjects: true }));
const project = "/v1/projects/acme-prod";
const enable = (api: string) => local.client.post(`${project}/services/${api}.googleapis.com:enable`);

test("a project is created once, and gets Compute Engine only with a billing account", async () => {
  const { client } = local;
  expect(await client.post("/v1/projects", { projectId: "Acme" })).toMatchObject({ status: 400 });
  expect(await client.get("/v1/operations/cp.acme-prod")).toMatchObject({ status: 404 });
  await client.create("/v1/projects", { projectId: "acme-prod" });
  expect(await client.post("/v1/projects", { projectId: "acme-prod" })).toMatchObject({ status: 409 });
  expect(await enable("compute")).toMatchObject({ status: 400, reason: "failedPrecondition" });
  const link = (id: string) =>
    client.call("PUT", `${project}/billingInfo`, { billingAccountName: `billingAccounts/${id}` });
  expect(await link("BILLING_ACCOUNT_ID")).toMatchObject({ status: 400 });
  expect(await link("0A1B2C-3D4E5F-6A7B8C")).toMatchObject({ body: { billingEnabled: true } });
  expect(await enable("compute")).toMatchObject({ status: 200 });
});

test("the default service account becomes an Editor when Compute Engine is first enabled", async () => {
  for (const api of ["cloudresourcemanager", "compute", "compute"]) await enable(api);
  expect((await local.client.post(`${project}:getIamPolicy`)).body.bindings).toEqual([
    { role: "roles/editor", members: ["serviceAccount:100000000001-compute@developer.gserviceaccount.com"] },
  ]);
});

test("a role changes only with its current etag, in either alphabet of base64", async () => {
  const { client } = local;
  await enable("iam");
  const role = { includedPermissions: ["compute.disks.get"] };
  const first: string = (await client.create(`${project}/roles`, { roleId: "reader", role })).body.etag;
  const change = (etag: string, permission: string) =>
    client.call("PATCH", `${project}/roles/reader`, { etag, includedPermissions: [permission] });
  const etags = [first];
  for (const kind of ["addresses", "firewalls", "images", "instances", "networks", "regions", "routers", "zones"]) {
    const answer = await change(Buffer.from(etags.at(-1) ?? "", "base64").toString("base64url"), `compute.${kind}.get`);
    expect(answer.status).toBe(200);
    etags.push(answer.body.etag);
  }
  expect(etags.slice(0, -1).join()).toMatch(/[+/]/);
  expect(await change(first, "compute.disks.list")).toMatchObject({ status: 409 });
});

test("an organization policy is reset only once its API is on, and is not set there", async () => {
  const { client } = local;
  const name = "projects/acme-prod/policies/iam.disableServiceAccountCreation";
  const create = (spec: object) => client.post("/v2/projects/acme-prod/policies", { name, spec });
  expect(await create({ reset: true })).toMatchObject({ status: 403, reason: "accessNotConfigured" });
  await enable("orgpolicy");
  expect(await client.get(`/v2/${name}`)).toMatchObject({ status: 404 });
  expect(await create({ rules: [{ enforce: true }] })).toMatchObject({ status: 501 });
  expect(await create({ reset: true })).toMatchObject({ status: 200, body: { spec: { reset: true } } });
  expect(await create({ reset: true })).toMatchObject({ status: 409 });
});

test("a bucket and its policy take only the fields that Google documents", async () => {
  const { client } = local;
  await client.create("/storage/v1/b?project=acme-prod", { name: "acme-state" });
  const bucket = "/storage/v1/b/acme-state";
  expect(await client.call("PATCH", bucket, { versions: true })).toMatchObject({ status: 400 });
  expect(await client.call("PUT", `${bucket}/iam`, { grants: [] })).toMatchObject({ status: 400 });
});

test("a project that skips the default network has none until it is created, and then no firewall rules", async () => {
  const { client } = local;
  const enableApi = (api: string) => client.create(`/v1/projects/acme/services/${api}.googleapis.com:enable`, {});
  const policy = { constraint: "constraints/compute.skipDefaultNetworkCreation", booleanPolicy: { enforced: true } };
  await enableApi("cloudresourcemanager");
  await client.create("/v1/projects/acme:setOrgPolicy", { policy });
  await enableApi("compute");
  const global = "/compute/v1/projects/acme/global";
  const users = async () => [
    (await client.post(`${zoneB}/instances`, instanceBody("a"))).status,
    (await client.post(`${region}/routers`, { name: "a", network: "global/networks/default" })).status,
  ];
  expect(await users()).toEqual([404, 404]);
  const create = (name: string) => client.post(`${global}/networks`, { name, autoCreateSubnetworks: true });
  expect(await create("other")).toMatchObject({ status: 501 });
  expect(await create("default")).toMatchObject({ status: 200 });
  expect(await create("default")).toMatchObject({ status: 409 });
  expect(await users()).toEqual([200, 200]);
  expect((await client.get(`${global}/firewalls`)).body.items).toEqual([]);
});
