import { expect, test } from "@jest/globals";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { desiredTopology } from "../../src/topology/desired.ts";
import { diskOf, startupScript } from "../kit/cluster/cluster-fixture.ts";
import { validFile } from "../kit/cluster/valid-file.ts";
import { eachTest, instanceBody, zoneB } from "../kit/local-cloud/client.ts";

const local = eachTest();

/** The first replica of a file that leaves its etcd disk to the default. */
function replicaOf(machineType: string) {
  const text = validFile
    .replace("disk: { type: pd-ssd, sizeGb: 50 }", "disk: {}")
    .replace("e2-standard-4", machineType);
  const { spec, diagnostics } = parseClusterFile(text, "cluster.yaml");
  expect(diagnostics).toEqual([]);
  const [replica] = spec === undefined ? [] : desiredTopology(spec, startupScript).replicas;
  if (replica === undefined) throw new Error("the file has no replica");
  return replica;
}

test.each([
  ["e2-standard-4", "pd-balanced", "pd-ssd"],
  ["n1-standard-4", "pd-balanced", "pd-ssd"],
  ["custom-4-8192", "pd-balanced", "pd-ssd"],
  ["n2-custom-4-8192", "pd-balanced", "pd-ssd"],
  ["c3-standard-4", "pd-balanced", "pd-ssd"],
  ["m3-ultramem-32", "pd-balanced", "pd-ssd"],
  ["t2a-standard-4", "pd-balanced", "pd-ssd"],
  ["n4-standard-4", "hyperdisk-balanced", "hyperdisk-balanced"],
  ["c4d-standard-4", "hyperdisk-balanced", "hyperdisk-balanced"],
  ["c4a-standard-4", "hyperdisk-balanced", "hyperdisk-balanced"],
])("a replica on %s has disks and an image that GCE accepts for it", async (machineType, boot, etcd) => {
  const replica = replicaOf(machineType);
  const { image, bootDisk } = replica;
  const etcdDisk = diskOf(replica);
  const [project, family] = image.split("/");
  const sourceImage = `projects/${project}/global/images/family/${family}`;
  const zone = "projects/acme/zones/europe-west1-b";
  const diskType = `${zone}/diskTypes/${bootDisk.type}`;
  await local.client.create(`${zoneB}/disks`, { name: "etcd", type: `${zone}/diskTypes/${etcdDisk.type}` });
  await local.client.create(
    `${zoneB}/instances`,
    instanceBody("a", {
      machineType: `${zone}/machineTypes/${machineType}`,
      disks: [{ boot: true, initializeParams: { sourceImage, diskType } }, { source: `${zone}/disks/etcd` }],
    }),
  );
  expect([bootDisk.type, etcdDisk.type]).toEqual([boot, etcd]);
});

test("a replica of a series that Quorate does not know gets Hyperdisks, as all new series need", () => {
  const replica = replicaOf("n9-standard-4");
  expect([replica.bootDisk.type, diskOf(replica).type]).toEqual(["hyperdisk-balanced", "hyperdisk-balanced"]);
});
