import { expect, test } from "@jest/globals";
import { eachTest, zoneB, zoneC } from "../../../kit/local-cloud/client.ts";

const local = eachTest();
const snapshots = "/compute/v1/projects/acme/global/snapshots";
const sourceDisk = "zones/europe-west1-b/disks/orders";

test("a snapshot needs its disk, outlives it, and makes disks of at least its size in any zone", async () => {
  const { client } = local;
  expect(await client.call("POST", snapshots, { name: "monday", sourceDisk })).toMatchObject({ status: 404 });
  await client.create(`${zoneB}/disks`, { name: "orders", sizeGb: "20" });
  await client.create(snapshots, { name: "monday", sourceDisk });
  await client.call("DELETE", `${zoneB}/disks/orders`);
  const { body: snapshot } = await client.get(`${snapshots}/monday`);
  expect(snapshot).toMatchObject({ status: "READY", diskSizeGb: "20" });

  const copy = (sizeGb: string, sourceSnapshot = snapshot.selfLink) =>
    client.call("POST", `${zoneC}/disks`, { name: "copy", sizeGb, sourceSnapshot });
  expect(await copy("20", "global/snapshots/other")).toMatchObject({ status: 404 });
  expect(await copy("10")).toMatchObject({ status: 400 });
  expect(await copy("20")).toMatchObject({ status: 200 });
  expect((await client.get(`${zoneC}/disks/copy`)).body).toMatchObject({ sourceSnapshotId: snapshot.id });
});
