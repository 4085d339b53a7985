import { afterEach, beforeEach, describe, expect, test } from "@jest/globals";
import { gcloudFolder } from "../kit/gcloud/find-gcloud.ts";
import { GcloudShell } from "../kit/gcloud/gcloud-shell.ts";
import { eachTest, instanceBody, region, zoneB, zoneC } from "../kit/local-cloud/client.ts";
import { until } from "../kit/local-cloud/namespace-cloud.ts";
import { createReplica, prepareSecrets, reportOf } from "../local-cloud/control-plane.ts";

(gcloudFolder ? describe : describe.skip)("the real gcloud, during an incident", () => {
  const local = eachTest();
  let shell: GcloudShell;
  beforeEach(async () => {
    shell = await GcloudShell.open(local.client.cloud);
  });
  afterEach(() => shell.close());
  const run = (line: string): Promise<string> => shell.run([line], { CLOUDSDK_CORE_PROJECT: "acme" });

  test("finds a cluster's instances and disks in all zones, by label or by name", async () => {
    const labels = { "quorate-cluster": "prod" };
    await local.client.create(`${zoneB}/instances`, instanceBody("prod-b", { labels }));
    await local.client.create(`${zoneC}/instances`, instanceBody("prod-c", { labels }));
    await local.client.create(`${zoneC}/instances`, instanceBody("other"));
    await local.client.create(`${zoneC}/disks`, { name: "prod-c-etcd", labels });
    const names = async (line: string) => (await run(line)).match(/^[a-z]\S+ +\S+/gm)?.map((row) => row.split(/ +/));
    const both = [
      ["prod-b", "europe-west1-b"],
      ["prod-c", "europe-west1-c"],
    ];
    expect(await names("gcloud compute instances list --filter=labels.quorate-cluster=prod")).toEqual(both);
    expect(await names("gcloud compute instances list '--filter=name=(prod-b prod-c)'")).toEqual(both);
    expect(await names("gcloud compute disks list --filter=labels.quorate-cluster=prod")).toEqual([
      ["prod-c-etcd", "europe-west1-c"],
    ]);
  });

  test("shows which backends of the load balancer are healthy", async () => {
    const { client } = local;
    await prepareSecrets(client);
    await createReplica(client, "prod-b", "init");
    await client.create(`${zoneB}/instances`, instanceBody("silent"));
    await client.balancer("replicas", "prod-api");
    const instances = ["prod-b", "silent"].map((name) => ({ instance: `zones/europe-west1-b/instances/${name}` }));
    await client.create(`${zoneB}/instanceGroups/replicas/addInstances`, { instances });
    const backendService = "regions/europe-west1/backendServices/prod-api";
    await client.create(`${region}/forwardingRules`, { name: "prod-api", backendService, ports: ["443"] });
    await until("the API is ready", async () => (await reportOf(client, "prod-b"))?.apiReady || null);

    const output = await run("gcloud compute backend-services get-health prod-api --region europe-west1");
    expect(output).toMatch(/healthState: HEALTHY\n +instance: \S+\/prod-b\n/);
    expect(output).toMatch(/healthState: UNHEALTHY\n +instance: \S+\/silent\n/);
  });
});
