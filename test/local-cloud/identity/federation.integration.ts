import { generateKeyPairSync, type KeyObject, sign } from "node:crypto";
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { provideAccount, provideRole, trustCluster } from "../../../src/doctor/grant-commands.ts";
import type { DriverHost } from "../../../src/local-cloud/driver.ts";
import { projectNumber } from "../../../src/local-cloud/identity/project-number.ts";
import { type LocalCloud, startLocalCloud } from "../../../src/local-cloud/local-cloud.ts";
import { simulatedDriver } from "../../../src/local-cloud/simulation/simulated-driver.ts";
import { poolSpec, specOf } from "../../kit/cluster/cluster-fixture.ts";
import { gcloudFolder } from "../../kit/gcloud/find-gcloud.ts";
import { runGrants } from "../../kit/gcloud/gcloud-shell.ts";
import { ask, carryOut, compute } from "../../kit/journal/inventory.ts";
import { instanceBody } from "../../kit/local-cloud/client.ts";

const spec = specOf("b", undefined, { workers: [poolSpec("general")] });
const newKeys = () => generateKeyPairSync("rsa", { modulusLength: 1024 });
const keys = newKeys();
const zone = "zones/europe-west1-b";
const email = (id: string) => `prod-${id}@acme-prod.iam.gserviceaccount.com`;
const withGcloud = gcloudFolder ? test : test.skip;
let cloud: LocalCloud;
let host: DriverHost;

beforeAll(async () => {
  cloud = await startLocalCloud({
    driver: (given, saved) => {
      host = given;
      return simulatedDriver()(given, saved);
    },
  });
  for (const id of ["workers", "replicas"]) {
    await ask(cloud, "/v1/projects/acme-prod/serviceAccounts", "POST", { accountId: `prod-${id}` });
    await carryOut(cloud, `${zone}/instances`, instanceBody(id, { serviceAccounts: [{ email: email(id) }] }));
  }
  const jwks = JSON.stringify({ keys: [keys.publicKey.export({ format: "jwk" })] });
  const lines = [
    ...provideRole(spec.project, "persistent-disk", undefined),
    ...trustCluster(spec, "prod.yaml"),
    ...provideAccount(spec, "persistent-disk"),
  ];
  await runGrants(cloud, lines, jwks);
});
afterAll(() => cloud.stop());

function post(path: string, body: object, token = "") {
  const headers = { "content-type": "application/json", authorization: `Bearer ${token}` };
  return Object(
    host.callFederated({ method: "POST", path, query: {}, headers, content: Buffer.from(JSON.stringify(body)) }).body,
  );
}

function exchange(changes: object = {}, key: KeyObject = keys.privateKey) {
  const claims = {
    iss: "https://kubernetes.default.svc.cluster.local",
    aud: ["sts.googleapis.com"],
    sub: "system:serviceaccount:kube-system:persistent-disk",
    exp: Date.now() / 1000 + 600,
    ...changes,
  };
  const signed = [{ alg: "RS256" }, claims]
    .map((each) => Buffer.from(JSON.stringify(each)).toString("base64url"))
    .join(".");
  return post("/v1/token", {
    grantType: "urn:ietf:params:oauth:grant-type:token-exchange",
    requestedTokenType: "urn:ietf:params:oauth:token-type:access_token",
    subjectTokenType: "urn:ietf:params:oauth:token-type:jwt",
    scope: "https://www.googleapis.com/auth/cloud-platform",
    audience: `//iam.googleapis.com/projects/${projectNumber}/locations/global/workloadIdentityPools/cluster-prod/providers/kubernetes`,
    subjectToken: `${signed}.${sign("sha256", Buffer.from(signed), key).toString("base64url")}`,
  });
}

function logIn(changes?: object): string {
  return post(
    `/v1/projects/-/serviceAccounts/${email("volumes")}:generateAccessToken`,
    {},
    exchange(changes).access_token,
  ).accessToken;
}

withGcloud(
  "C7: after doctor's commands, the driver makes a disk and gives it to a worker, but to no replica, and makes no firewall rule",
  () => {
    const token = logIn();
    post(compute(`${zone}/disks`), { name: "volume" }, token);
    const attach = (name: string) =>
      post(compute(`${zone}/instances/${name}/attachDisk`), { source: `${zone}/disks/volume` }, token);
    expect(() => attach("replicas")).toThrow("iam.serviceAccounts.actAs");
    expect(attach("workers")).toMatchObject({ status: "DONE" });
    expect(() => post(compute("global/firewalls"), { name: "open" }, token)).toThrow("compute.firewalls.create");
  },
);

withGcloud(
  "a token is refused that has ended, is meant for the API server, or is another issuer's or cluster's",
  () => {
    const wrong = [
      { exp: 1 },
      { aud: ["https://kubernetes.default.svc.cluster.local"] },
      { iss: "https://example.com" },
    ];
    for (const changes of wrong) expect(exchange(changes)).toEqual({ error: "invalid_grant" });
    expect(exchange({}, newKeys().privateKey)).toEqual({ error: "invalid_grant" });
  },
);

withGcloud("other pods of the cluster get no rights", () => {
  const other = { sub: "system:serviceaccount:default:persistent-disk" };
  expect(() => logIn(other)).toThrow("getAccessToken");
  expect(() => post(compute(`${zone}/disks`), { name: "other" }, exchange(other).access_token)).toThrow(
    "compute.disks.create",
  );
});

withGcloud("a provider with a condition issues no token, because the local cloud cannot evaluate it", async () => {
  const provider = "/v1/projects/acme-prod/locations/global/workloadIdentityPools/cluster-prod/providers/kubernetes";
  const condition = (attributeCondition: string) =>
    ask(cloud, `${provider}?updateMask=attributeCondition`, "PATCH", { attributeCondition });
  await condition("false");
  expect(() => exchange()).toThrow("attributeCondition");
  await condition("");
});
