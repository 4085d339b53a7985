import { beforeEach, expect, test } from "@jest/globals";
import { grantedPermissions } from "../../../../src/cluster/grants.ts";
import { methodNeeds } from "../../../../src/local-cloud/permissions/methods.ts";
import { eachTest, instanceBody, region, zoneB } from "../../../kit/local-cloud/client.ts";

const everything = Object.values(methodNeeds).flat(2);
const local = eachTest(() => ({ identities: { local: everything, scaler: grantedPermissions("cluster-autoscaler") } }));

beforeEach(async () => {
  const properties = instanceBody("", { name: undefined, machineType: "e2-standard-4" });
  await local.client.create("/compute/v1/projects/acme/global/instanceTemplates", { name: "nodes", properties });
});

function createGroup(more: object) {
  const group = { name: "nodes", baseInstanceName: "node", instanceTemplate: "global/instanceTemplates/nodes" };
  return local.client.post(`${zoneB}/instanceGroupManagers`, { ...group, targetSize: 1, ...more });
}

test.each([
  [{ maxSurge: { fixed: 0 }, maxUnavailable: { fixed: 0 } }, 400],
  [{ maxSurge: { percent: 0 }, maxUnavailable: { fixed: 0 } }, 400],
  [{ maxSurge: { fixed: 1 }, maxUnavailable: { fixed: 0 } }, 200],
  [{ maxSurge: { fixed: 0 } }, 200],
])(
  "a managed group must be able to replace an instance, as on GCE: %j is answered with %d",
  async (amounts, status) => {
    expect(await createGroup({ updatePolicy: { type: "OPPORTUNISTIC", ...amounts } })).toMatchObject({ status });
  },
);

test("the health check of a managed group has to be there before it, and until it is gone", async () => {
  const autoHealingPolicies = [{ healthCheck: "regions/europe-west1/healthChecks/nodes" }];
  expect(await createGroup({ autoHealingPolicies })).toMatchObject({ status: 404 });
  await local.client.create(`${region}/healthChecks`, { name: "nodes", type: "HTTP" });
  expect(await createGroup({ autoHealingPolicies })).toMatchObject({ status: 200 });
  const deletion = () => local.client.delete(`${region}/healthChecks/nodes`);
  expect(await deletion()).toMatchObject({ reason: "resourceInUseByAnotherResource" });
  await local.client.delete(`${zoneB}/instanceGroupManagers/nodes`);
  expect(await deletion()).toMatchObject({ status: 200 });
});

test("C2: with its role, the calls of the autoscaler's autoscaling_gce_client.go take a group from zero and back", async () => {
  await createGroup({ targetSize: 0 });
  const group = `${zoneB}/instanceGroupManagers/nodes`;
  const call = async (method: string, address: string, body?: object) => {
    const answer = await local.client.call(method, address.replace(/^https:..[^/]+/, ""), body, "scaler");
    if (answer.status !== 200) throw new Error(answer.reason);
    return answer.body;
  };
  const change = async (verb: string, body?: object) =>
    call("POST", `${(await call("POST", `${group}/${verb}`, body)).selfLink}/wait`);
  const members = async () => (await call("POST", `${group}/listManagedInstances`)).managedInstances;

  const { items } = await call("GET", `${zoneB}/instanceGroupManagers`);
  const { properties } = await call("GET", items[0].instanceTemplate);
  expect(await call("GET", `${zoneB}/machineTypes/${properties.machineType}`)).toMatchObject({ guestCpus: 4 });
  await change("createInstances", { instances: [{ name: "node-x7k2" }, { name: "node-b4zq" }] });
  await expect(change("createInstances", { instances: [{ name: "node-x7k2" }] })).rejects.toThrow("alreadyExists");

  const instances = [(await members())[0].instance];
  await change("deleteInstances", { instances });
  await change("deleteInstances", { instances, skipInstancesOnValidationError: true });
  await expect(change("deleteInstances", { instances })).rejects.toThrow("invalid");
  expect(await members()).toMatchObject([{ name: "node-b4zq", currentAction: "NONE" }]);
  expect((await local.client.get(`${zoneB}/instances`)).body.items).toHaveLength(1);
  expect(await call("GET", group)).toMatchObject({ targetSize: 1 });
  await change("resize?size=0");
  expect(await members()).toBeUndefined();
  await expect(call("DELETE", group)).rejects.toThrow("forbidden");
});
