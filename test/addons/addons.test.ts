import { expect, test } from "@jest/globals";
import { addOnImages, addOnManifests } from "../../src/addons/addons.ts";
import type { ClusterSpec } from "../../src/cluster/cluster-spec.ts";
import { grants } from "../../src/cluster/grants.ts";
import { poolSpec, specOf } from "../kit/cluster/cluster-fixture.ts";

const manifests = (network: ClusterSpec["addons"]["network"], kubernetesVersion = "1.36.3") => {
  const on = network !== "none";
  const addons = {
    network,
    metricsServer: on,
    cloudControllerManager: on,
    persistentDisk: on,
    volumeSnapshots: on,
    charts: [],
  };
  const workers = on ? [poolSpec("general", { autoscale: { min: 0, max: 3 } })] : [];
  return addOnManifests(specOf("b", undefined, { kubernetesVersion, addons, workers }));
};

test("nothing is told of where the file asks for no add-on", () => {
  expect(manifests("none")).toBeUndefined();
});

test("C3: Flannel gives pods the file's range", () => {
  const { flannel } = JSON.parse(manifests("flannel") ?? "");
  const settings = flannel.find(({ kind }: { kind: string }) => kind === "ConfigMap").data;
  expect(JSON.parse(settings["net-conf.json"])).toMatchObject({ Network: "10.244.0.0/16" });
});

test("images of add-ons are pinned by their digests", () => {
  const all = ["1.34.0", "1.35.0", "1.36.0", "1.37.0"].map((version) => manifests("flannel", version)).join();
  const images = [...all.matchAll(/"image": "([^"]+)"/g)].map(([, image]) => image);
  expect(new Set(images)).toEqual(new Set(addOnImages));
  for (const image of images) expect(image).toMatch(/^[\w./-]+:v[\w.-]+@sha256:[0-9a-f]{64}$/);
});

test("C7: only volume snapshots add their controllers, a class, a Lease and its permissions", () => {
  const plain = specOf("b");
  const withAddOns = (more: object): ClusterSpec => ({ ...plain, addons: { ...plain.addons, ...more } });
  const [disks, snapshots] = [withAddOns({ persistentDisk: true }), withAddOns({ volumeSnapshots: true })];
  expect(addOnManifests(disks)).not.toContain("snapshot");
  expect(addOnManifests(snapshots)).toMatch(/csi-snapshotter:v[\d.]+@sha256:[0-9a-f]{64}"/);
  expect(addOnManifests(snapshots)).toContain('"kind": "VolumeSnapshotClass"');
  expect(addOnManifests(snapshots)).toContain('"external-snapshotter-leader-pd-csi-storage-gke-io"');
  expect(grants["persistent-disk"].extra?.(disks)).toEqual([]);
  expect(grants["persistent-disk"].extra?.(snapshots)).toContain("compute.disks.createSnapshot");
});
